. ../../../../provider/waiting.sh
. ../../fencing/rejoin.sh

# Which driver this host uses; the same test for all scripts. The kernel driver is avoided on a host with an OSD: a host that
# runs out of memory writes its cache back to the OSD, which needs memory for that. On arm64 there is no choice: Debian has
# no ceph-fuse.
# See docs.ceph.com, "Mount CephFS using Kernel Driver" and "Mount CephFS using FUSE"
choose_driver() {
  if ls -d /var/lib/ceph/*-*-*-*-*/osd.* >/dev/null 2>&1 && { command -v ceph-fuse >/dev/null || [ "$(uname -m)" != aarch64 ]; }; then
    driver=fuse
  elif grep -qw ceph /proc/filesystems || modprobe -q ceph 2>/dev/null; then
    driver=kernel
  else
    driver=fuse
  fi
  fact driver "$driver"
}

# `here [rw|ro]`: whether it is in the mount table, with that option.
here() {
  within 4 findmnt --noheadings --output FSTYPE,OPTIONS --mountpoint "$mount" | tail -n 1 |
    grep -qE "^(ceph|fuse\.ceph)[^ ]* +${1-}"
}

# A mount counts only if it answers and is writable. One whose daemon died stays in the mount table and hangs. One whose
# client was evicted (blocklisted) still shows the filesystem but opens nothing.
answers() { here rw && within 4 find "$mount" -mindepth 1 -maxdepth 1 -quit; }

# `on_mount_point COMMAND...` runs a command on the folder below the mount. A bind mount of its parent shows it, so nothing is unmounted.
on_mount_point() {
  unshare --mount sh -c 'mount --bind "$1" "$2" && folder=$2/$3 && shift 3 && exec "$@" "$folder"' croft \
    "$(dirname "$mount")" "$(mktemp -d "$work/.parent.XXXXXX")" "${mount##*/}" "$@"
}

# While nothing can be created below it, the kubelet waits for the mount. Otherwise it would give a pod an empty folder on the host's
# own disk. A filesystem without attributes cannot be helped.
is_unguarded() { attributes=$(on_mount_point lsattr -d 2>/dev/null) && case ${attributes%% *} in *i*) false ;; esac; }

read_mount() {
  choose_driver
  digest() { [ ! -f "$2" ] || fact "$2" "$(contents "$1" "$2" | sha256sum | cut -d" " -f1)"; }
  digest 0644 "$conf"
  digest 0600 "$keyring"
  digest 0600 "$table"
  digest 0600 "$fencing_keyring"
  digest 0644 "/etc/systemd/system/$unit"
  fact enabled "$(systemctl is-enabled "$unit" 2>/dev/null)"
  digest 0644 "$WATCHDOG_SCRIPT"
  digest 0644 "/etc/systemd/system/$WATCHDOG_UNIT"
  fact watchdog "$(systemctl is-enabled "$WATCHDOG_UNIT" 2>/dev/null) $(systemctl is-active "$WATCHDOG_UNIT")"
  if answers; then fact mounted yes; fi
  if is_unguarded; then fact unguarded yes; fi
  lost_pods | factf lost
  fact fence "$(within 3 fence_stage)"
}

# The watchdog must not rejoin at the same time. `apply_mount` starts it again.
prepare_rejoin() {
  systemctl stop "$WATCHDOG_UNIT" 2>/dev/null
  progress "stopping the containers from before the fence"
  stop_old_writers
}

# Files are passed as variables; the unit depends on the chosen driver. A mount that answers is kept unless `fresh` is
# "yes": pods that use it would not see the new one.
apply_mount() {
  choose_driver
  set -e
  umask 077
  printf '%s' "$conf_text" | put 0644 "$conf"
  printf '%s' "$keyring_text" | put 0600 "$keyring"
  if [ -n "$fencing_keyring_text" ]; then
    printf '%s' "$fencing_keyring_text" | put 0600 "$fencing_keyring"
  else
    rm -f "$fencing_keyring"
  fi
  if [ "$driver" = kernel ]; then
    printf '%s' "$table_text" | put 0600 "$table"
    unit_text=$kernel_text
  else
    rm -f "$table"
    unit_text=$fuse_text
  fi
  printf '%s' "$unit_text" | put 0644 "/etc/systemd/system/$unit"
  umask 022
  # It must not remount at the same time.
  systemctl stop "$WATCHDOG_UNIT" 2>/dev/null || :
  printf '%s' "$watchdog_script" | put 0644 "$WATCHDOG_SCRIPT"
  printf '%s' "$watchdog_unit" | put 0644 "/etc/systemd/system/$WATCHDOG_UNIT"
  # Pods keep their mount if it is only remounted read-write. The kernel driver needs the key again, from the fstab.
  if here ro; then
    if [ "$driver" = kernel ]; then set -- --fstab "$table"; else set --; fi
    within 10 mount --internal-only "$@" --options remount,rw "$mount" || true
  fi
  # Unmounting leaves pods with a stale mount, so wait first: servers that were down take a while to accept a client again.
  i=0
  until answers || ! here || [ "$i" -ge 6 ]; do
    i=$((i + 1))
    progress "waiting for the mount to answer"
    sleep 1
  done
  # A hung mount would block the mkdir below.
  answers || within 10 umount --lazy --no-canonicalize "$mount" || true
  mkdir -p "$mount"
  if is_unguarded; then on_mount_point chattr +i; fi
  systemctl daemon-reload
  systemctl enable --quiet "$unit" "$WATCHDOG_UNIT"
  if [ "$fresh" = yes ] || ! answers || ! systemctl --quiet is-active "$unit"; then
    progress "mounting"
    systemctl restart "$unit"
  fi
  i=0
  until answers; do
    i=$((i + 1))
    if [ "$i" -gt 60 ]; then
      echo "not mounted after a minute:" >&2
      systemctl status --no-pager --lines 20 "$unit" >&2 || true
      exit 1
    fi
    sleep 1
  done
  for id in $(lost_containers); do
    progress "restarting a container with a stale mount"
    cri_stop 30 "$id" >/dev/null || true
  done
  systemctl start "$WATCHDOG_UNIT"
}

remove_mount() {
  systemctl disable --now --quiet "$WATCHDOG_UNIT" 2>/dev/null
  rm -f "$WATCHDOG_SCRIPT" "/etc/systemd/system/$WATCHDOG_UNIT"
  systemctl disable --now --quiet "$unit" 2>/dev/null
  umount --lazy --no-canonicalize "$mount" 2>/dev/null
  rm -f "/etc/systemd/system/$unit" "$conf" "$keyring" "$table" "$fencing_keyring"
  systemctl daemon-reload
  chattr -i "$mount" 2>/dev/null
  rmdir "$mount" "$(dirname "$conf")" /etc/croft/ceph /etc/croft 2>/dev/null
  true
}
