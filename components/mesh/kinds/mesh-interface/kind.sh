. ../../live/carrier.sh
. ../../live/wireguard.sh

# Leaves out the private key, in the first row of the dump, and the preshared keys, in its second column. An interface
# whose user-space daemon was stopped by a signal is still up but does not answer: it counts as down.
read_interface() {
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
}

# Sets only what differs: setting the same port again would rebind it.
apply_interface() {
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
  # An interface that is only down, or whose daemon is only stopped, is not recreated: that would also remove what is
  # built on it, such as the pod network.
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
}

remove_interface() {
  unit=wg-quick@$interface.service
  unmask "$unit"
  if [ "$(systemctl show -p LoadState --value "$unit")" != not-found ]; then
    systemctl --quiet disable --now "$unit" || exit 1
  fi
  if ip link show dev "$interface" >/dev/null 2>&1; then ip link delete dev "$interface"; fi
  rm -rf "/etc/wireguard/$interface.d" "/etc/systemd/system/$setup" "/etc/systemd/system/$unit.wants"
  systemctl daemon-reload
}
