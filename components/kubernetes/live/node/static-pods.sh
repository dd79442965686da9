# Restarts and checks pods without the API.

. ../../../../provider/waiting.sh
. ../pods/containers.sh
. ../etcd/etcd.sh
. ./node.sh

is_ready() {
  case $1 in
    etcd) ask_etcd "$local_etcd/health" | grep -q '"health":"true"' ;;
    kube-apiserver) ask /readyz | grep -q '^ok' ;;
    *) is_running "$1" ;;
  esac
}

is_running() { [ -n "$(running "$1")" ]; }

condition_of() { if is_ready "$1"; then echo is_ready; else echo is_running; fi; }

# `restart_pod NAME`: stops a container gracefully, so that the kubelet restarts it with the current files. Waits until it
# is ready, or only until it is running if it was not ready before, since the cause may be repaired later. A container
# that is not running is left to the kubelet. The timeout is long, because a kubelet that has just started queries the API
# for its node before it mounts etcd's volumes, and an API without etcd delays it by a minute each time. The API is
# contacted at `$server`.
restart_pod() {
  old=$(running "$1")
  [ -n "$old" ] || return 0
  progress "restarting $1"
  condition=$(condition_of "$1")
  cri_stop 30 $old >/dev/null
  await_pod "$1" $condition
}

# `await_pod NAME CONDITION`: only waits. On timeout, it quotes the container's log.
await_pod() {
  await 240 "$1 to come back" "$2" "$1" && return
  echo "from its log: $(last_log_line "$1")" >&2
  return 1
}

# Sets `$ended` to a sentence about the server that is not running, with the relevant line of its container's log. If both
# are down, it is about etcd, without which the API server exits too. Fact `permanent_failure`: it cannot come back by itself.
find_exited_server() {
  for server in etcd kube-apiserver; do
    if [ -n "$(running "$server")" ]; then continue; fi
    reason=$(last_log_line "$server")
    if [ "$server" = etcd ] && etcd_full; then
      reason="the disk of /var/lib/etcd is full; free some space, and it starts by itself"
      fact permanent_failure yes
    fi
    if [ -n "$reason" ]; then
      ended="$server does not run: $reason"
      return
    fi
  done
}
