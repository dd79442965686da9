# What hosts report about themselves to `status`.

. ../updates.sh

report_machine() {
  fact now "$(date +%s)"
  read -r up _ </proc/uptime
  fact uptime "$up"
  read -r _ load _ </proc/loadavg
  fact load "$load"
  factf memory </proc/meminfo
  fact clock "$(timeout 2 chronyc -c tracking)"
  [ -w /etc ] && [ -w /var/lib ] || fact readOnly yes
  # Processors only: boards report nonsense for sensors that are not connected, and a disk's sensor may wake it.
  set -- /sys/class/thermal/thermal_zone*/temp
  for sensor in /sys/class/hwmon/*; do
    read -r name <"$sensor/name" || continue
    case $name in coretemp | k10temp) set -- "$@" "$sensor/temp1_input" ;; esac
  done
  fact temperatures "$(cat "$@")"
}

# By type, since df takes a FUSE mount for a local one, and would wait for it.
report_disks() {
  set -- -B1 --output=used,avail,ipcent,target
  { df "$@" /; df "$@" -t ext2 -t ext3 -t ext4 -t xfs -t btrfs -t zfs -t f2fs -t vfat -t exfat -t ntfs3; } | factf disks
}

# Disks that sleep are left asleep. See smartctl(8), "Exit status", bit 3
report_smart() {
  command -v smartctl >/dev/null || return 0
  smartctl --scan | while read -r disk _; do
    smartctl -H -n standby "$disk" >/dev/null
    [ $(($? & 8)) = 0 ] || echo "$disk"
  done | factf failing
}

report_updates() {
  # apt may rebuild its cache, which must not make the other questions time out.
  read -r own _ </proc/self/stat
  renice -n 19 "$own" >/dev/null
  # The lists themselves have their server's time. Each `apt-get update` works in this folder.
  fact listed "$(stat -c %Y /var/lib/apt/lists/partial)"
  found=$(pending_updates) && fact updates "$found"
}

report_restart() { fact restart "$(pending_restart)"; }
