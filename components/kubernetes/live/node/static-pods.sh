# Pods that are restarted and looked at without the API.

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

# `restart_pod NAME`: stops a container in order, so that the kubelet starts it with the present files. Waits until it
# serves, or only runs if it did not serve before: what it lacks may be repaired later. One that does not run is left to
# the kubelet. The time limit is long, because a kubelet that has just started asks the API for its node before it
# mounts etcd's volumes, and an API without etcd delays it by a minute each time. The API is asked at `$server`.
restart_pod() {
  old=$(running "$1")
  [ -n "$old" ] || return 0
  progress "restarting $1"
  comes_back=$(state "$1")
  cri stop --timeout 30 $old >/dev/null
  await_pod "$1" $comes_back
}

# `await_pod NAME STATE`: the wait alone. If it is in vain, it quotes the container.
await_pod() {
  await 240 "$1 to come back" "$2" "$1" && return
  echo "its last words: $(words_of "$1")" >&2
  return 1
}

# `$ended` becomes a sentence about the server that does not run, with the last words of its container. If both do not,
# it is about etcd, without which the API server ends too. Fact `hopeless`: it cannot come back by itself.
look_for_ended() {
  for server in etcd kube-apiserver; do
    if [ -n "$(running "$server")" ]; then continue; fi
    words=$(words_of "$server")
    if [ "$server" = etcd ] && etcd_full; then
      words="the disk of /var/lib/etcd is full; free some space, and it starts by itself"
      fact hopeless yes
    fi
    if [ -n "$words" ]; then
      ended="$server does not run: $words"
      return
    fi
  done
}
