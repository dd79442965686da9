# What hosts tell of themselves and of their layers. Each function runs beside the others, so one that hangs hides only its
# own facts.

. ../../components/kubernetes/live/etcd/etcd.sh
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
  fact addresses "$(ip -o address show scope global)"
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
  # apt may build its cache anew, which must not make the layers miss their time limits.
  read -r own _ </proc/self/stat
  renice -n 19 "$own" >/dev/null
  # The lists themselves have their server's time. Each `apt-get update` works in this folder.
  fact listed "$(stat -c %Y /var/lib/apt/lists/partial)"
  found=$(pending_updates) && fact updates "$found"
}

report_restart() { fact restart "$(pending_restart)"; }

# Fact `reached`: those of `$peers` that answer through one of `$interfaces`. A refusal at the discard port is an answer that
# needs no ping, and leaves no line in a log.
report_mesh() {
  for peer in $peers; do
    way=$(ip route get "$peer")
    for interface in $interfaces; do
      case $way in *" dev $interface "*) knock "$peer" & ;; esac
    done
  done | factf reached
}

knock() {
  case $(timeout "$TIMEOUT" bash -c ': <"/dev/tcp/$0/9" && echo open' "$1" 2>&1) in
    *open | *refused) echo "$1" ;;
  esac
}

# Of pods, nothing but names and status leaves the host: their environment may have secrets.
report_cluster() {
  on_node
  own_server
  fields='{.kind}|{.metadata.namespace}|{.metadata.name}|{.metadata.creationTimestamp}|{.metadata.deletionTimestamp}'
  fields="$fields|{.spec.nodeName}|{.spec.unschedulable}|{.status}"
  found=$(timeout "$TIMEOUT" kubectl --server "https://$server" get nodes,pods,pvc -A -o "jsonpath={range .items[*]}$fields{'\n'}{end}")
  fact objects "$found"
}

report_etcd() {
  on_node
  patience=$TIMEOUT
  fact health "$(ask_etcd "$local_etcd/health")"
}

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

# The look at `$folder` comes first, since it mounts one that is mounted on demand. Most that hang can be killed, and
# would otherwise add up under --watch.
report_mount() {
  space=$(within "$TIMEOUT" timeout -s KILL "$TIMEOUT" df -B1 --output=used,avail,ipcent,target "$folder/.") || return
  fact space "$space"
}

# `$route` is for curl's --connect-to. The request is a GET, since applications answer HEAD without their database, or not at
# all. /dev/full ends it at the first byte of the body. Only these lines leave the host: others have cookies.
report_web_app() {
  curl -q -skvN --globoff --noproxy '*' --max-time "$TIMEOUT" --connect-to "$route" -o /dev/full -w '\n* code: %{http_code}\n' "$url" 2>&1 |
    sed -nE 's/^\* +(code|subject|start date|expire date): /\1:/p' |
    while IFS=: read -r name value; do fact "$name" "$value"; done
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

report_body() { body=$(curl -q -sf --globoff --noproxy '*' --max-time "$TIMEOUT" "$url") && fact body "$body"; }
