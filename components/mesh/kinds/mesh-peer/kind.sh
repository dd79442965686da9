. ../../live/wireguard.sh

# Sets `$file`, its `$directory`, and `$former` to the key in it. If somebody has put several peers there, some may be
# declared ones.
find_file() {
  directory="/etc/wireguard/$interface.d"
  file="$directory/$peer.conf"
  former=$(peer_keys "$file" 2>/dev/null | awk '{ key = $1 } END { if (NR == 1) print key }')
}

# Writes the file before the live peer, so that a run killed in between leaves what the next boot needs, and removes
# other files with this peer. If one of them belongs to a declared peer too, that one's own resource restores it. The
# lock makes all peers together restart a missing interface (its user-space daemon died, say) only once.
apply_peer() {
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
}

remove_peer() {
  find_file
  for key in "$former" "$public_key"; do
    if [ -n "$key" ] && command -v wg >/dev/null && ip link show dev "$interface" >/dev/null 2>&1; then
      wg set "$interface" peer "$key" remove || exit 1
    fi
  done
  rm -f "$file"
  rmdir "$directory" 2>/dev/null || true
}
