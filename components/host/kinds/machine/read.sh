fact hostname "$(cat /proc/sys/kernel/hostname)"
fact boot_hostname "$(cat /etc/hostname 2>/dev/null)"
fact machine "$(uname -m)"
fact packages "$(dpkg --print-architecture 2>/dev/null)"
fact kernel "$(uname -r)"
fact memory "$(sed -n 's/^MemTotal: *\([0-9]*\) kB$/\1/p' /proc/meminfo)"
fact now "$(date +%s)"
fact init "$(cat /proc/1/comm)"
if grep -qw memory /sys/fs/cgroup/cgroup.controllers 2>/dev/null || [ -d /sys/fs/cgroup/memory ]; then
  fact cgroups yes
fi
# Of a Raspberry Pi; the last one counts. Where the file has moved, one in the old place may only say so.
for file in /boot/cmdline.txt /boot/firmware/cmdline.txt /boot/firmware/current/cmdline.txt; do
  if [ -f "$file" ]; then fact command_line "$file"; fi
done
fact page "$(getconf PAGE_SIZE)"
# After an error of its disk, ext4 of Linux 6.15 and later refuses writes while it is still mounted "rw".
halted=$(awk '$4 ~ /emergency_ro/ { printf " %s ", $2 }' /proc/mounts)
read_only=
for folder in $WRITTEN_FOLDERS; do
  case $halted in *" $folder "*) ;; *) if [ ! -d "$folder" ] || [ -w "$folder" ]; then continue; fi ;; esac
  read_only=${read_only:-$folder}
done
fact read_only "$read_only"
belongs=
if [ -s /var/lib/croft/kubernetes/member ]; then belongs="a Kubernetes cluster"; fi
for d in /var/lib/ceph/*-*-*-*-*; do
  if [ -d "$d" ]; then belongs="${belongs:+$belongs and }a Ceph cluster"; break; fi
done
fact belongs "$belongs"
if grep -qs "$REWRITER" /etc/cloud/cloud.cfg &&
  cat /etc/cloud/cloud.cfg /etc/cloud/cloud.cfg.d/*.cfg /var/lib/cloud/instance/*cloud-config.txt 2>/dev/null |
    grep -qiE '^[^#]?manage_etc_hosts[^#]?: *[^#]?(true|yes|on|1|template|localhost)'
then
  fact hosts_file "rewritten by cloud-init"
fi
printf '%s\n' "$disks" | {
  set --
  while IFS= read -r disk; do
    if [ ! -b "$disk" ]; then continue; fi
    same=
    for other; do
      if [ "$other" -ef "$disk" ]; then same=$other; break; fi
    done
    printf '%s %s\n' "$disk" "$same"
    set -- "$@" "$disk"
  done
}
