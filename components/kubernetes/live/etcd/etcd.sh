# etcd, from a control plane.

. ../node/node.sh

local_etcd=https://localhost:2379 etcd_timeout=5

# `ask_etcd URL [BODY]`: a request to etcd with the host's own client certificate. `$local_etcd` is this host's etcd, as
# "localhost", because etcd listens on the loopback address of the cluster's IP family only. `$etcd_timeout` is the
# timeout in seconds.
ask_etcd() {
  curl -sS --fail --max-time "$etcd_timeout" --cacert "$etc/pki/etcd/ca.crt" \
    --cert "$etc/pki/etcd/healthcheck-client.crt" --key "$etc/pki/etcd/healthcheck-client.key" \
    ${2:+-d "$2"} "$1" 2>/dev/null
}

etcd_list() { ask_etcd "$local_etcd/v3/cluster/member/list" '{}'; }

# `remove_member ID` removes a member of etcd.
remove_member() { ask_etcd "$local_etcd/v3/cluster/member/remove" "{\"ID\":\"$1\"}" >/dev/null; }

# Removes the member at $host, if there is one; IPv6 addresses are in brackets. It removes learners too: control planes
# join one at a time, so these never finished, and etcd admits only one.
drop_member() {
  etcd_list | tr '{' '\n' | grep -F -e "\"peerURLs\":[\"https://$host:2380\"]" -e '"isLearner":true' |
    sed -n 's/.*"ID":"\([0-9]*\)".*/\1/p' |
    while read -r id; do remove_member "$id"; done
}

# Whether etcd's disk has no room for its next WAL segment. etcd then exits, and comes back by itself once there is room,
# with its data intact.
# See etcd, server/storage/wal: SegmentSizeBytes
etcd_full() { [ "$(df -P -B 1048576 /var/lib/etcd | awk 'NR == 2 { print $4 }')" -lt 64 ]; }

list_members() {
  on_node
  use_admin_kubeconfig
  list=$(etcd_list)
  fact list "$list"
  for url in $(printf '%s' "$list" | grep -o 'https://[^"]*:2379' | sort -u); do
    ask_etcd "$url/health" | grep -q '"health":"true"' && echo "$url" || :
  done
}

remove_members() {
  on_node
  use_admin_kubeconfig
  for id in $ids; do remove_member "$id"; done
}

# Facts `list` and `alarms` from this host's etcd member; none if it does not answer.
read_etcd() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] || exit 0
  list=$(etcd_list) || exit 0
  fact list "$list"
  fact alarms "$(ask_etcd "$local_etcd/v3/maintenance/alarm" '{}' || :)"
}

# Frees the space that old revisions take, and clears the NOSPACE alarm: until then, etcd accepts no change, and the API
# server cannot free any.
# See etcd.io, "Maintenance", section "Space quota"
free_etcd() {
  on_node
  use_admin_kubeconfig
  progress "freeing space in etcd"
  etcd_timeout=120
  revision=$(ask_etcd "$local_etcd/v3/kv/range" '{"key":"AA=="}' | sed 's/.*"revision":"\([0-9]*\)".*/\1/')
  ask_etcd "$local_etcd/v3/kv/compaction" "{\"revision\":\"$revision\",\"physical\":true}" >/dev/null || :
  for url in $(etcd_list | grep -o 'https://[^"]*:2379'); do
    ask_etcd "$url/v3/maintenance/defragment" '{}' >/dev/null || :
  done
  ask_etcd "$local_etcd/v3/maintenance/alarm" '{}' | grep -o '"memberID":"[0-9]*", *"alarm":"NOSPACE"' | while read -r alarm; do
    ask_etcd "$local_etcd/v3/maintenance/alarm" "{\"action\":\"DEACTIVATE\",$alarm}" >/dev/null
  done
}
