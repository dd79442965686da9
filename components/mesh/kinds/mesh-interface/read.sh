find_overrides "wg-quick@$interface.service"
fact overrides "$overrides"
fact enabled "$(systemctl is-enabled "wg-quick@$interface.service" 2>/dev/null)"
find_drop_ins "$setup"
if [ -f "/etc/systemd/system/$setup" ]; then
  {
    contents 0644 "/etc/systemd/system/$setup"
    [ -h "/etc/systemd/system/wg-quick@$interface.service.wants/$setup" ] || echo "# disabled"
    for file in $drop_ins; do echo "# $file"; done
  } | factf setup
fi
if command -v wg >/dev/null && ip link show dev "$interface" up 2>/dev/null | grep -q . &&
  dump=$(timeout 5 wg show "$interface" dump)
then
  fact mtu "$(cat "/sys/class/net/$interface/mtu")"
  printf '%s\n' "$dump" | head -n 1 | cut -f2-4 | factf own
  printf '%s\n' "$dump" | tail -n +2 | cut -f1,4 | factf live
  printf '%s\n' "$dump" | awk 'NR > 1 && $2 != "(none)" { print $1 }' | factf preshared
  addresses | factf addresses
fi
set -- "/etc/wireguard/$interface.d"/*
if [ -e "$1" ]; then
  stat -c '%Z %n' -- "$@" | factf stamps
  peer_keys "$@" | factf keys
  find "/etc/wireguard/$interface.d" '(' -type d -perm /022 -o ! -type d ! -perm 600 -o ! -uid 0 -o ! -gid 0 ')' \
    -exec stat -c '%n %F, mode %04a, owner %U:%G' {} + | factf rights
fi
