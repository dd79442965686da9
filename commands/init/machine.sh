. ../../components/host/capacity.sh
. ../../components/host/memory-cgroup.sh
. ../../provider/ownership/record.sh

# What any user can read, as lines of "@NAME VALUE". Start-up files of the login shell may print other lines.
inspect() {
  echo
  echo "@hostname $(uname -n)"
  echo "@architecture $(dpkg --print-architecture 2>/dev/null)"
  echo "@address $(ip -4 route get 192.0.2.1 2>/dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p')"
  echo "@capacity $(capacity)"
  echo "@memoryKiB $(sed -n 's/^MemTotal: *\([0-9]*\) kB$/\1/p' /proc/meminfo)"
  # An eMMC has the same device name, and the type MMC.
  if grep -qsx SD "/sys/block/$(disks_of /var/lib | head -n 1)/device/type"; then echo "@sdCard yes"; fi
  if is_cluster_node; then echo "@node yes"; fi
  echo "@record $(print_record | head -n 1)"
  if is_set_up; then echo "@setUp yes"; fi
  if [ "$(id -un)" = root ]; then echo "@root already"
  elif ! command -v sudo >/dev/null; then echo "@root su"
  elif sudo -k -n sh -c true 2>/dev/null; then echo "@root free"
  elif id -Gn | grep -qwE 'sudo|admin|wheel' || LC_ALL=C sudo -k -n -v 2>&1 | grep -qE 'is required'; then echo "@root sudo"
  else echo "@root su"
  fi
  command -v sudo >/dev/null || echo "@withoutSudo yes"
  if grep -qs 'Lid Switch' /proc/bus/input/devices && [ ! -e "$LID_FILE" ]; then echo "@lid yes"; fi
  has_memory_cgroup || echo "@withoutCgroup $(command_line_file)"
}

# This one runs as the user, and the next four as root.
authorize_key() {
  umask 077
  mkdir -p "$HOME/.ssh"
  keys=$HOME/.ssh/authorized_keys
  if [ -s "$keys" ] && [ -n "$(tail -c 1 "$keys")" ]; then echo >>"$keys"; fi
  grep -qsF "$key" "$keys" || echo "$key croft" >>"$keys"
}

# `ensure_binary NAME PACKAGE`
ensure_binary() {
  command -v "$1" >/dev/null && return
  # It fails for the installer's DVD, which may still be among the sources.
  apt-get -qq update || true
  DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300 install "$2"
}

allow_sudo() {
  ensure_binary sudo sudo
  # sudo ignores a file with a dot in its name, and a broken one would lock everybody out.
  { cat "$SUDOERS_FILE" 2>/dev/null || true; echo "$user ALL=(ALL) NOPASSWD: ALL"; } >"$SUDOERS_FILE.new"
  chmod 0440 "$SUDOERS_FILE.new"
  visudo -c -f "$SUDOERS_FILE.new" >/dev/null
  mv "$SUDOERS_FILE.new" "$SUDOERS_FILE"
}

# A desktop handles the lid itself, and also suspends an idle machine. See logind.conf(5) and systemd-sleep.conf(5).
stay_awake() {
  mkdir -p "${SLEEP_FILE%/*}" "${LID_FILE%/*}"
  printf '[Sleep]\nAllowSuspend=no\nAllowHibernation=no\n' >"$SLEEP_FILE"
  printf '[Login]\nHandleLidSwitch=ignore\nHandleLidSwitchExternalPower=ignore\n' >"$LID_FILE"
  if systemctl -q is-active systemd-logind; then systemctl kill -s HUP systemd-logind; fi
}

# The firmware reads only the first line. The reboot waits until this connection has ended.
enable_memory_cgroup() {
  file=$(command_line_file)
  head -n 1 "$file" | grep -qw cgroup_enable=memory || sed -i '1s/[[:space:]]*$/ cgroup_enable=memory/' "$file"
  sync "$file"
  systemd-run --quiet --on-active=3 --timer-property=AccuracySec=1 systemctl reboot
}

report_machine() {
  fact architecture "$(dpkg --print-architecture)"
  fact memory "$(sed -n 's/^MemTotal: *\([0-9]*\) kB$/\1/p' /proc/meminfo)"
  if has_memory_cgroup; then fact cgroup yes; fi
  seen=" "
  for link in /dev/disk/by-id/*; do
    disk=$(readlink -f "$link")
    case $seen in *" $disk "*) continue ;; esac
    # An empty disk is one line: no partition below it, no file system on it. The disks of a twin are loop devices.
    if [ "$(lsblk -nro TYPE,FSTYPE,MOUNTPOINT "$disk" 2>/dev/null | sed 's/ *$//; s/^loop$/disk/')" = disk ]; then
      seen="$seen$disk "
      printf '%s\n' "$link"
      fact "bytes:$link" "$(lsblk -nbdro SIZE "$disk")"
    fi
  done
}

# A folder, or the nearest one above it that exists.
existing() {
  place=$1
  while [ ! -e "$place" ]; do place=$(dirname "$place"); done
  printf '%s\n' "$place"
}

# The whole disks below a folder that need not exist, or else the source of its filesystem.
disks_of() {
  device=$(findmnt -nvro SOURCE -T "$(existing "$1")" | tail -n 1)
  lsblk -nsro NAME,TYPE "$device" 2>/dev/null | sed -n 's/ disk$//p' | grep . || echo "$device"
}

report_disks() {
  fact backups "$(disks_of "$backups")"
  fact data "$(disks_of "$data")"
}

report_free_space() { fact free "$(df -PB1 "$(existing "$folder")" | awk 'NR == 2 { print $4 }')"; }
