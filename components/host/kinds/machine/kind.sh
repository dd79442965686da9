. ../../capacity.sh
. ../../memory-cgroup.sh
. ../../../../provider/systemd.sh

# Facts about the SSH server of this connection, which is the ancestor process that init has started:
# - `ssh_unit`: the unit that has to start it at the next boot.
# - `ssh_state`: whether that unit is enabled.
# - `ssh_complaint`: why OpenSSH's server would not start again.
# - `ssh_target`: systemd's default target, if a boot would end there before it starts any service.
#
# The first three are empty for a server that no unit has started.
read_ssh_server() {
  pid=$PPID server=$PPID
  while [ "${pid:-0}" -gt 1 ]; do
    server=$pid pid=
    while read -r key value; do
      if [ "$key" = PPid: ]; then pid=$value; break; fi
    done <"/proc/$server/status"
  done
  unit=
  while IFS= read -r line; do
    case $line in 0::*.service | *:name=systemd:*.service) unit=${line##*/} ;; esac
  done <"/proc/$server/cgroup"
  state=
  case $unit in
    "") ;;
    # One process for each connection: its socket unit accepts them.
    *@*.service) unit=${unit%%@*}.socket state=$(at_boot "$unit") ;;
    *)
      state=$(at_boot "$unit")
      case $state in
        disabled | masked*)
          case $(at_boot "${unit%.service}.socket") in enabled*) state=enabled ;; esac ;;
      esac ;;
  esac
  fact ssh_unit "$unit"
  fact ssh_state "$state"
  target=$(readlink /etc/systemd/system/default.target)
  target=${target##*/}
  case $target in rescue.target | emergency.target | sysinit.target | basic.target | poweroff.target | halt.target | reboot.target)
    fact ssh_target "$target" ;;
  esac
  binary=$(readlink "/proc/$server/exe")
  binary=${binary% (deleted)}
  case $unit:$binary in
    ?*:*/sshd)
      # It shows its arguments in its title.
      title=$(tr '\0' ' ' <"/proc/$server/cmdline")
      set --
      case $title in *" -f "*) title=${title#* -f } && set -- -f "${title%% *}" ;; esac
      # Debian's unit passes it these options from a file that the administrator may have edited.
      options=$(sed -n 's/^SSHD_OPTS=//p' /etc/default/ssh 2>/dev/null | tail -n 1 | tr -d "\"'")
      complaint=$("$binary" -t "$@" $options 2>&1) || fact ssh_complaint "$complaint" ;;
  esac
}

# Facts of a host. Of $disks (one path per line), prints those that exist, each with an earlier path to the same disk.
read_machine() {
  read_ssh_server
  fact hostname "$(cat /proc/sys/kernel/hostname)"
  fact boot_hostname "$(cat /etc/hostname 2>/dev/null)"
  fact machine "$(uname -m)"
  fact packages "$(dpkg --print-architecture 2>/dev/null)"
  fact kernel "$(uname -r)"
  fact memory "$(sed -n 's/^MemTotal: *\([0-9]*\) kB$/\1/p' /proc/meminfo)"
  fact capacity "$(capacity)"
  fact now "$(date +%s)"
  fact init "$(cat /proc/1/comm)"
  if has_memory_cgroup; then fact cgroups yes; fi
  fact command_line "$(command_line_file)"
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
  if is_cluster_node; then belongs="a Kubernetes cluster"; fi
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
}

# Writes /etc/hostname in place, since it may be a mount point, which no rename can replace.
set_hostname() {
  set -eu
  printf '%s\n' "$hostname" >/etc/hostname
  printf '%s' "$hostname" >/proc/sys/kernel/hostname
}

# Enables $unit, and restores the distribution's default target if $target is given; "" skips either.
start_at_boot() {
  set -eu
  if [ -n "$target" ]; then
    rm -f /etc/systemd/system/default.target
    systemctl daemon-reload
  fi
  if [ -n "$unit" ]; then
    unmask "$unit"
    systemctl --quiet enable -- "$unit"
  fi
}
