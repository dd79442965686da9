fact architecture "$(dpkg --print-architecture)"
fact memory "$(sed -n 's/^MemTotal: *\([0-9]*\) kB$/\1/p' /proc/meminfo)"
seen=" "
for link in /dev/disk/by-id/*; do
  disk=$(readlink -f "$link")
  case $seen in *" $disk "*) continue ;; esac
  # An empty disk is one line: no partition below it, no file system on it.
  if [ "$(lsblk -nro TYPE,FSTYPE,MOUNTPOINT "$disk" 2>/dev/null | sed 's/ *$//')" = disk ]; then
    seen="$seen$disk "
    printf '%s\n' "$link"
  fi
done
