set -e
umask 077
exec 9>"/run/lock/croft-$interface"
flock 9
find_file
printf '%s' "$content" | put 0600 "$file"
peer_keys "$directory"/*.conf | while read -r key other; do
  if [ "$key" = "$public_key" ] && [ "$other" != "$file" ]; then rm -f -- "$other"; fi
done
ip link show dev "$interface" >/dev/null 2>&1 || systemctl restart "wg-quick@$interface" "croft-$interface"
for key in "$former" "$old_key"; do
  if [ -n "$key" ] && [ "$key" != "$public_key" ]; then wg set "$interface" peer "$key" remove; fi
done
wg set "$interface" peer "$public_key" persistent-keepalive "$keepalive" allowed-ips "$allowed_ips"
if [ -n "$endpoint" ]; then wg set "$interface" peer "$public_key" endpoint "$endpoint"; fi
