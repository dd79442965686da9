# What hosts report to `status` beside the health check. Each function runs beside the others, so one that hangs hides only its
# own facts. `$seconds` is their timeout.

. ../../components/kubernetes/live/node/node-read.sh
. ../../provider/systemd.sh
. ../../provider/waiting.sh
. ../updates.sh
. ./data.sh

report_machine() {
  fact now "$(date +%s)"
  read -r up _ </proc/uptime
  fact uptime "$up"
  read -r _ load _ </proc/loadavg
  fact load "$load"
  factf memory </proc/meminfo
  fact clock "$(timeout 2 chronyc -c tracking)"
  [ -w /etc ] && [ -w /var/lib ] || fact readOnly yes
  # Processors only: boards report nonsense for sensors that are not connected, and a disk's sensor may wake it.
  set -- /sys/class/thermal/thermal_zone*/temp
  for sensor in /sys/class/hwmon/*; do
    read -r name <"$sensor/name" || continue
    case $name in coretemp | k10temp) set -- "$@" "$sensor/temp1_input" ;; esac
  done
  fact temperatures "$(cat "$@")"
}

# By type, since df takes a FUSE mount for a local one, and would wait for it.
report_disks() {
  set -- -B1 --output=used,avail,ipcent,target
  { df "$@" /; df "$@" -t ext2 -t ext3 -t ext4 -t xfs -t btrfs -t zfs -t f2fs -t vfat -t exfat -t ntfs3; } | factf disks
}

# Disks that sleep are left asleep. See smartctl(8), "Exit status", bit 3
report_smart() {
  command -v smartctl >/dev/null || return 0
  smartctl --scan | while read -r disk _; do
    smartctl -H -n standby "$disk" >/dev/null
    [ $(($? & 8)) = 0 ] || echo "$disk"
  done | factf failing
}

report_updates() {
  # apt may rebuild its cache, which must not make the other questions time out.
  read -r own _ </proc/self/stat
  renice -n 19 "$own" >/dev/null
  # The lists themselves have their server's time. Each `apt-get update` works in this folder.
  fact listed "$(stat -c %Y /var/lib/apt/lists/partial)"
  found=$(pending_updates) && fact updates "$found"
}

report_restart() { fact restart "$(pending_restart)"; }

report_certificates() {
  on_node
  {
    certificate kubelet "$KUBELET_CERTIFICATE"
    for file in "$etc"/pki/*.crt "$etc"/pki/etcd/*.crt "$etc/admin.conf" "$etc/controller-manager.conf" "$etc/scheduler.conf"; do
      name=${file#"$etc/"}
      # Without the ending, which would have each key read.
      [ ! -f "$file" ] || certificate "${name%.crt}" "$file"
    done
  } | factf certificates
}

# Facts `replies`, with lines "ADDRESS MAC" for ARP requests for $addresses; `own`, the MACs of this host; and `neighbours`, as
# which it sees the others. Requests come from an ordinary address, since a device ignores those from its own.
report_arp() {
  command -v arping >/dev/null || return 0
  fact own "$(cat /sys/class/net/*/address)"
  ip -o -4 route show table main scope link to match "${addresses%% *}" |
    sed -n '/^default/d; s/.* dev \([^ ]*\) .* src \([^ ]*\).*/\1 \2/p' | head -n 1 | while read -r device source; do
    for address in $addresses; do
      timeout 3 arping -b -w 1 -I "$device" -s "$source" "$address" | sed -n "s/.* reply from .*\[\(.*\)\].*/$address \1/p" &
    done
    wait
  done | factf replies
  fact neighbours "$(ip -4 neigh show)"
}

# Fact `jobs`: a line for each CronJob and Job, without the pods' templates.
report_jobs() {
  on_node
  own_server
  fields='{.kind}|{.metadata.namespace}|{.metadata.name}|{.metadata.creationTimestamp}|{.metadata.ownerReferences[0].name}|{.spec.suspend}|{.status}'
  found=$(timeout "$seconds" kubectl --server "https://$server" get cronjobs,jobs -A -o "jsonpath={range .items[*]}$fields{'\n'}{end}")
  fact jobs "$found"
}

# Fact `revisions`: a line for each of Helm's records that no later one has replaced.
report_revisions() {
  on_node
  own_server
  fields="{.metadata.namespace}|{.metadata.labels.name}|{.metadata.labels.version}|{.metadata.labels.status}|{.metadata.annotations.$checked}"
  found=$(timeout "$seconds" kubectl --server "https://$server" get secrets -A -l 'owner=helm,status!=superseded' \
    -o "jsonpath={range .items[*]}$fields{'\n'}{end}")
  fact revisions "$found"
}

report_foreign_ingresses() {
  on_node
  own_server
  found=$(timeout "$seconds" kubectl --server "https://$server" get ingresses -A -o json)
  fact foreign_ingresses "$found"
}

# Fact `evictions`: a line for each event of a kubelet about one.
report_evictions() {
  on_node
  own_server
  fields='{.source.host}|{.metadata.namespace}/{.involvedObject.name}|{.lastTimestamp}|{.message}'
  found=$(timeout "$seconds" kubectl --server "https://$server" get events -A --field-selector reason=Evicted,source=kubelet \
    -o "jsonpath={range .items[*]}$fields{'\n'}{end}")
  fact evictions "$found"
}

# Fact `leases`: those with $label, as JSON.
report_leases() {
  on_node
  own_server
  found=$(timeout "$seconds" kubectl --server "https://$server" get leases -n kube-system -l "$label" -o json)
  fact leases "$found"
}

# Facts `inactive`: those of $units that are not running; and `variables` of $ups, or the `error` of asking for them.
report_ups() {
  for unit in $units; do systemctl --quiet is-active "$unit" || echo "$unit"; done | factf inactive
  output=$(timeout "$seconds" upsc "$ups" 2>&1)
  code=$?
  if [ "$code" = 0 ]; then fact variables "$output"; else fact error "$output"; fi
  return "$code"
}

report_body() { body=$(curl -q -sf --globoff --noproxy '*' --max-time "$seconds" "$url") && fact body "$body"; }
