set -eu
unit=wg-quick@$interface.service
restore_unit "$unit"
find_drop_ins "$setup"
rm -f -- $drop_ins
printf '%s' "$setup_text" | put 0644 "/etc/systemd/system/$setup"
systemctl --quiet enable "$unit" "$setup"
answers() {
  ip link set dev "$interface" up 2>/dev/null && timeout 5 wg show "$interface" public-key >/dev/null 2>&1
}
# One that is only down, or whose daemon is only stopped, is not made anew: what is built on it, the pods' network say, would
# go with it.
if ! answers; then
  systemctl kill --signal=CONT "$unit" 2>/dev/null || true
  if ! answers; then
    systemctl reset-failed "$unit" 2>/dev/null || true
    # The second one follows by itself; naming it waits for its end.
    systemctl restart "$unit" "$setup" || { journalctl -q -n 8 --no-pager -o cat -u "$unit" -u "$setup" >&2; exit 1; }
  fi
fi
if [ "$(wg show "$interface" public-key)" != "$public_key" ]; then
  sed -n 's/^PrivateKey *= *//p' "/etc/wireguard/$interface.conf" | wg set "$interface" private-key /dev/stdin
fi
if [ "$(wg show "$interface" listen-port)" != "$port" ]; then wg set "$interface" listen-port "$port"; fi
if [ "$(wg show "$interface" fwmark)" != "$mark" ]; then wg set "$interface" fwmark "$mark"; fi
wg show "$interface" preshared-keys | awk '$2 != "(none)" { print $1 }' |
  while read -r key; do wg set "$interface" peer "$key" preshared-key /dev/null; done
set_interface
printf '%s\n' "$strangers" | while IFS= read -r stranger; do
  case $stranger in
    "") ;;
    # A key may begin with a slash too.
    "/etc/wireguard/$interface.d/"*) rm -f "$stranger" ;;
    # It has overridden the unit, and is gone by now.
    /*.conf | /*.service) ;;
    *) wg set "$interface" peer "${stranger%% *}" remove ;;
  esac
done
printf '%s\n' "$exposed" | while IFS= read -r path; do
  if [ -d "$path" ]; then
    chown 0:0 "$path"
    chmod 0700 "$path"
  elif [ -e "$path" ]; then
    cat "$path" | put 0600 "$path"
  fi
done
