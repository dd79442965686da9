. ./carrier.sh

# One script for a whole network, so that a host with two hundred peers needs a single probe.
read_network() {
  unit=tinc@$network.service
  find_overrides "$unit"
  fact overrides "$overrides"
  run=/run/croft/tinc
  # At boot, all networks are started by tinc.service.
  fact enabled "$(systemctl is-enabled "$unit" tinc.service 2>/dev/null | sort -u)"
  fact active "$(systemctl is-active "$unit" 2>/dev/null)"
  [ ! -e "$run/.started" ] || fact started yes
  for node in "$run"/*; do [ ! -e "$node" ] || echo "${node##*/}"; done | factf reached
  if [ -e "/sys/class/net/$interface/mtu" ]; then
    fact mtu "$(cat "/sys/class/net/$interface/mtu")"
    addresses | factf addresses
  fi
  newer_start='' newer_reload=''
  if cd "/etc/tinc/$network" 2>/dev/null; then
    for file in * conf.d/* hosts/*; do
      [ -f "$file" ] || continue
      [ ! "$file" -nt "$run/.started" ] || newer_start="$newer_start $file"
      [ ! "$file" -nt "$run/.loaded" ] || newer_reload="$newer_reload $file"
      if [ "$file" != rsa_key.priv ]; then
        factf "file:$file" <"$file"
      elif [ "$(stat -c %a:%u "$file")" = 600:0 ]; then
        fact key "$(sha256sum <"$file")"
      fi
    done
    stat -c '%Z %n' * conf.d/* hosts/* 2>/dev/null | factf stamps
    find * ! -type d '(' ! -uid 0 -o ! -gid 0 -o -name '*-up' ! -perm 755 -o -name '*-down' ! -perm 755 -o \
      ! -name '*-up' ! -name '*-down' ! -perm 600 -o -type l ')' -exec stat -c '%n %F, mode %04a, owner %U:%G' {} + |
      factf rights
    find "$PWD" "$PWD/conf.d" "$PWD/hosts" -maxdepth 0 ! '(' -perm 700 -uid 0 -gid 0 ')' \
      -exec stat -c '%n %F, mode %04a, owner %U:%G' {} + | factf folders
  fi
  fact newer_start "$newer_start"
  fact newer_reload "$newer_reload"
}

# Enters a network's folder, under a lock: a reload between two files of another peer would see only half of that peer.
begin_writing() {
  set -eu
  umask 077
  cd "/etc/tinc/$network" 2>/dev/null || { mkdir -p "/etc/tinc/$network/hosts" "/etc/tinc/$network/conf.d" && cd "/etc/tinc/$network"; }
  mkdir -p hosts conf.d /run/lock
  chown 0:0 . hosts conf.d
  chmod 0700 . hosts conf.d
  exec 9>"/run/lock/croft-tinc-$network"
  flock 9
}

# A file that is already right is not written again, because its age shows whether the daemon has read it.
put_all() {
  printf '%s\n' "$files" | while read -r path body; do
    case $path in
      "") continue ;;
      *-up | *-down) mode=0755 ;;
      *) mode=0600 ;;
    esac
    if ! printf '%s' "$body" | base64 -d | cmp -s - "$path" || [ -h "$path" ]; then
      printf '%s' "$body" | base64 -d | put "$mode" "$path"
    fi
    chown 0:0 "$path"
    chmod "$mode" "$path"
  done
}

drop_all() {
  printf '%s\n' "$stale" | while IFS= read -r path; do
    if [ -n "$path" ]; then rm -f "$path"; fi
  done
}

reload() {
  if systemctl --quiet is-active "tinc@$network.service" && [ -e /run/croft/tinc/.started ]; then
    systemctl reload "tinc@$network.service"
    touch /run/croft/tinc/.loaded
  fi
}
