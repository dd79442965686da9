unit=wg-quick@$interface.service
unmask "$unit"
if [ "$(systemctl show -p LoadState --value "$unit")" != not-found ]; then
  systemctl --quiet disable --now "$unit" || exit 1
fi
if ip link show dev "$interface" >/dev/null 2>&1; then ip link delete dev "$interface"; fi
rm -rf "/etc/wireguard/$interface.d" "/etc/systemd/system/$setup" "/etc/systemd/system/$unit.wants"
systemctl daemon-reload
