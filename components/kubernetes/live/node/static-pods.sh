# Restarts and checks pods without the API.

. ../../../../provider/waiting.sh
. ../pods/containers.sh
. ../etcd/etcd.sh
. ./node.sh

serves() {
  case $1 in
    etcd) ask_etcd "$local_etcd/health" | grep -q '"health":"true"' ;;
    kube-apiserver) ask /readyz | grep -q '^ok' ;;
    *) runs "$1" ;;
  esac
}

runs() { [ -n "$(running "$1")" ]; }

state() { if serves "$1"; then echo serves; else echo runs; fi; }

# `restart_pod NAME`: stops a container gracefully, so that the kubelet restarts it with the current files. Waits until it
# is ready, or only until it is running if it was not ready before, since the cause may be repaired later. A container
# that is not running is left to the kubelet. The timeout is long, because a kubelet that has just started queries the API
# for its node before it mounts etcd's volumes, and an API without etcd delays it by a minute each time. The API is
# contacted at `$server`.
restart_pod() {
  old=$(running "$1")
  [ -n "$old" ] || return 0
  progress "restarting $1"
  comes_back=$(state "$1")
  cri stop --timeout 30 $old >/dev/null
  await_pod "$1" $comes_back
}

# `await_pod NAME STATE`: only waits. On timeout, it quotes the container's log.
await_pod() {
  await 240 "$1 to come back" "$2" "$1" && return
  echo "from its log: $(words_of "$1")" >&2
  return 1
}

# Sets `$ended` to a sentence about the server that is not running, with the relevant line of its container's log. If both
# are down, it is about etcd, without which the API server exits too. Fact `hopeless`: it cannot come back by itself.
find_exited_server() {
  for server in etcd kube-apiserver; do
    if [ -n "$(running "$server")" ]; then continue; fi
    reason=$(words_of "$server")
    if [ "$server" = etcd ] && etcd_full; then
      reason="the disk of /var/lib/etcd is full; free some space, and it starts by itself"
      fact hopeless yes
    fi
    if [ -n "$reason" ]; then
      ended="$server does not run: $reason"
      return
    fi
  done
}
