# The probes of the health check. They run in parallel, so one that hangs hides only its own facts. `$seconds` is their timeout.

. ../../../provider/waiting.sh
. ../../kubernetes/live/etcd/etcd.sh
. ../../storage/live/dead-mounts.sh

# Fact `reached`: those of `$peers` that answer through one of `$interfaces`. A refused connection to the discard
# port proves that, needs no ping, and leaves no line in a log.
report_mesh() {
  for peer in $peers; do
    way=$(ip route get "$peer")
    for interface in $interfaces; do
      case $way in *" dev $interface "*) knock "$peer" & ;; esac
    done
  done | factf reached
}

knock() {
  case $(timeout "$seconds" bash -c ': <"/dev/tcp/$0/9" && echo open' "$1" 2>&1) in
    *open | *refused) echo "$1" ;;
  esac
}

# Facts `inactive`: those of $units that are not running; `failed`: other enabled services that have failed or keep restarting;
# `rebooting`; `pod_network`; and `addresses`, the host's IP addresses.
report_services() {
  for unit in $units; do systemctl --quiet is-active "$unit" || echo "$unit"; done | factf inactive
  systemctl list-units --type=service --state=failed,activating --plain --no-legend | while read -r unit _; do
    [ ! -h "/etc/systemd/system/multi-user.target.wants/$unit" ] || echo "$unit"
  done | factf failed
  [ ! -e "$REBOOT_SCRIPT" ] || fact rebooting yes
  # After a quick reboot, the cluster still has the node's old status. flannel writes this file after each boot.
  [ ! -e "$SUBNET_FILE" ] || fact pod_network up
  fact addresses "$(ip -o address show scope global)"
}

report_api() {
  on_node
  own_server
  reply=$(ask /readyz)
  case $reply in ok*) fact ready yes ;; esac
}

# Fact `ingresses`: a line for each, with its namespace and its host names.
report_ingresses() {
  on_node
  own_server
  fields='{.metadata.namespace} {.spec.rules[*].host}'
  found=$(timeout "$seconds" kubectl --server "https://$server" get ingresses -A -o "jsonpath={range .items[*]}$fields{'\n'}{end}")
  fact ingresses "$found"
}

report_etcd() {
  on_node
  etcd_timeout=$seconds
  health=$(ask_etcd "$local_etcd/health") || { code=$?; report_etcd_damage; return "$code"; }
  fact health "$health"
}

# Fact `damaged`, if etcd's last start has ended at its database or its write-ahead log.
report_etcd_damage() {
  log=$(ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log 2>/dev/null | head -n 1)
  if tail -n 100 "$log" 2>/dev/null | grep -qE '(panic|fatal).*(invalid database|checksum error|crc mismatch|freepages|invalid freelist|failed to recover|failed to read WAL)'; then
    fact damaged yes
  fi
}

report_dead_mounts() { lost_pods | factf lost; }

# Reading `$folder/.` triggers an automount. A `df` that hangs is killed if it can be, since such processes would pile up under
# --watch.
report_mount() {
  space=$(within "$seconds" timeout -s KILL "$seconds" df -B1 --output=used,avail,ipcent,target "$folder/.") || return
  fact space "$space"
}

# A fact for each of `$urls` that got its turn. They are requested in batches, so that a small site does not have to wake all
# its applications at once. A batch begins when the one before it has ended, or after a second, since some requests hang.
# Each `cat` reads until all requests that hold its pipe have ended.
report_web_apps() {
  read -r now _ </proc/uptime
  deadline=$((${now%.*} + seconds))
  set -f
  set -- $urls
  while [ "$#" -gt 0 ]; do
    read -r now _ </proc/uptime
    remaining=$((deadline - ${now%.*}))
    [ "$remaining" -gt 0 ] || break
    size=$(($# < 8 ? $# : 8))
    request_first "$size" "$@" | timeout 1 cat
    shift "$size"
  done 3>&1 | cat
}

request_first() {
  count=$1
  while [ "$count" -gt 0 ]; do
    count=$((count - 1))
    shift
    fact "$1" "$(request "$1")" &
  done
}

# `$route` is for curl's --connect-to. The request is a GET, since applications answer HEAD without their database, or not at
# all. /dev/full ends it at the first byte of the body. Only these lines leave the host: others have cookies.
request() {
  {
    curl -q -skvN --globoff --noproxy '*' --max-time "$remaining" --connect-to "$route" -o /dev/full \
      -w '\n* code: %{http_code}\n* bytes sent: %{size_request}\n* sent at: %{time_pretransfer}\n* ended at: %{time_total}\n' "$1"
    echo "* exit: $?"
  } 2>&1 | sed -nE 's/^\* +((code|bytes sent|sent at|ended at|exit|subject|start date|expire date): )/\1/p'
}
