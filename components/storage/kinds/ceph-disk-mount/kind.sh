. ./device.sh
. ../../../../provider/systemd.sh

# Newer kernels still list a filesystem as "rw" after an error has stopped it.
is_writable() { is_mounted && ! grep -qE "^$device .* ext4 (ro|.*,emergency_ro|.*,shutdown)" /proc/self/mounts; }

# Whether this host has files of the disk, and its Ceph client ID if the disk is mapped.
read_traces() {
  locate
  [ ! -d "$folder" ] || fact known yes
  [ -z "$device" ] || fact client "$(cat "$entry/client_id")"
}

read_obstacles() {
  modprobe --dry-run --quiet rbd || fact driver missing
  locate
  if [ "$place" != "$mount" ] && [ -n "$(ls -A "$mount" 2>/dev/null)" ]; then fact occupied yes; fi
}

read_disk() {
  locate
  digest() { [ ! -f "$3" ] || fact "$1" "$(contents "$2" "$3" | sha256sum | cut -d" " -f1)"; }
  digest mapping 0600 "$folder/mapping"
  digest place 0644 "$folder/place"
  digest program 0644 "$folder/program"
  digest unit 0644 "/etc/systemd/system/$unit"
  fact enabled "$(at_boot "$unit")"
  if is_writable && systemctl --quiet is-active "$unit"; then
    fact mounted yes
    within 10 env LC_ALL=C dumpe2fs -h "$device" | grep -E '^Block (count|size):' | factf blocks
  elif systemctl show -p ActiveState "$unit" | grep -qE 'activating|failed'; then
    fact log "$(last_log_lines "$unit")"
  fi
}

# A mount that works stays, unless `fresh` is "yes". `blank` is "yes" if Ceph has no data of the image.
apply_disk() {
  set -e
  locate
  if [ "$fresh" = yes ] || [ "$place" != "$mount" ] || ! is_writable; then
    systemctl stop "$unit" 2>/dev/null || :
    detach
    [ "$place" = "$mount" ] || drop_place
  fi
  printf %s "$secret_mapping" | put 0600 "$folder/mapping"
  printf '%s\n' "$mount" | put 0644 "$folder/place"
  printf %s "$program_text" | put 0644 "$folder/program"
  progress "mapping"
  await 90 "the disk" map_image
  # blkid exits with 2 if it finds nothing.
  found=$(blkid --probe --output value --match-tag TYPE "$device") || [ $? = 2 ]
  if [ -z "$found" ] && [ "$blank" = yes ]; then
    progress "creating the filesystem"
    mkfs.ext4 -q -b 4096 -m 0 -E nodiscard "$device" </dev/null
  elif [ "$found" != ext4 ]; then
    echo "$device has ${found:-data}, but no ext4, and is left as it is; repair it with e2fsck, or discard its data with mkfs.ext4" >&2
    exit 1
  fi
  # Not through the unit, which on failure would unmap the device that the owner has to repair.
  attach >&2
  printf %s "$unit_text" | put 0644 "/etc/systemd/system/$unit"
  systemctl daemon-reload
  systemctl enable --quiet "$unit"
  start_and_verify start "$unit"
  echo 1 >"$entry/refresh"
  resize2fs "$device" >&2
}

remove_disk() {
  set -e
  locate
  systemctl stop "$unit" 2>/dev/null || :
  detach
  systemctl disable --quiet "$unit" 2>/dev/null || :
  drop_place
  rm -rf "/etc/systemd/system/$unit" "$folder"
  systemctl daemon-reload
  systemctl reset-failed "$unit" 2>/dev/null || :
  rmdir /etc/croft/disks /etc/croft 2>/dev/null || :
}
