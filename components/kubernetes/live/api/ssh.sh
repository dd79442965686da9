. ../node/node.sh

# One request to the host's own API server, as its administrator. Prints the response's body, and
# then its status on a line of its own. With a `$type`, the request's body comes from stdin.
request_api() {
  on_node
  own_server
  [ -n "$(member)" ] || exit $NO_MEMBER
  scratch
  # The probes of one round trip share that folder, and run at the same time.
  client=$(mktemp "$tmp/client.XXXXXX")
  for part in certificate key; do
    sed -n "s/^ *client-$part-data: //p" "$etc/admin.conf" | base64 -d
  done >"$client"
  set -- --cacert "$etc/pki/ca.crt" --cert "$client" -H "Accept: $accept" -w '\n%{http_code}'
  [ -z "$type" ] || set -- "$@" -H "Content-Type: $type" --data-binary @-
  curl -q -sS --globoff --noproxy '*' --max-time "$seconds" "$@" -X "$method" "https://$server$path"
}
