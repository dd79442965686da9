# `peer_keys FILE...`: prints "KEY FILE" for each peer. Like `wg`, it ignores whitespace, comments and upper case.
peer_keys() {
  awk '{ gsub(/[[:space:]]|#.*/, "") } tolower($0) ~ /^publickey=/ { print substr($0, 11), FILENAME }' "$@"
}

# One probe for all peers of an interface, so that a host with two hundred peers needs only one. The preshared key
# (second column) and the first row, which has the private key, stay on the host.
read_peers() {
  fact now "$(date +%s)"
  set -- "/etc/wireguard/$interface.d"/*.conf
  if [ -e "$1" ]; then awk 'FNR == 1 { print "#file " FILENAME } { print }' "$@" | factf files; fi
  if command -v wg >/dev/null && ip link show dev "$interface" >/dev/null 2>&1; then
    timeout 5 wg show "$interface" dump | tail -n +2 | cut -f1,3- | factf live
  fi
}
