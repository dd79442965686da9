# One host's part in the shutdown of a site on battery. No host directs the others, since any of them may be dead.
# $others are all other hosts on the UPS, and $earlier those that go off before this one, each as NAME=ADDRESS.

. ../../../provider/waiting.sh
. ../power/power.sh

settled=/run/croft-ups-settled

# Prints what the host at $1 is doing: `writing`, `settled`, or `silent`.
state_of() {
  case $(LC_ALL=C timeout 3 bash -c ': <"/dev/tcp/$0/$1" && echo open' "$1" "$WRITING_PORT" 2>&1) in
    *open) echo writing ;;
    *refused) echo settled ;;
    *) echo silent ;;
  esac
}

# A busy host may miss one request.
is_off() {
  for pause in 0 1 1; do
    sleep "$pause"
    [ "$(state_of "$1")" = silent ] || return 1
  done
}

has_settled() {
  case $(state_of "$1") in
    writing) return 1 ;;
    silent) is_off "$1" ;;
  esac
}

# `await_hosts SECONDS CHECK HOSTS`: until the check has succeeded for each host, or the time is up.
await_hosts() (
  for host in $3; do await "$1" "${host%%=*}" "$2" "${host#*=}" & done
  wait
)

# The marker comes first, so that the next boot removes the flags whatever happens in between.
hold_ceph() {
  [ -e "$HOLD_SCRIPT" ] || return 0
  systemctl stop "$RECOVERY_UNIT"
  touch "$HELD_MARKER"
  sync "$HELD_MARKER"
  sh "$HOLD_SCRIPT" && echo "Ceph leaves all data where they are"
}

settle() {
  hold_ceph &
  holding=$!
  (end_writers)
  wait "$holding"
  systemctl stop "$WRITING_UNIT"
  touch "$settled"
}

# All hosts stop their containers at once, and none goes off before all have: a pod on a control plane needs the storage hosts
# to the end, although they go off before it. Whatever fails or hangs, the host goes off.
shut_down() {
  echo "stopping containers and unmounting shared storage"
  settle &
  await "$settle_seconds" "this host's containers and mounts" test -e "$settled" &
  own=$!
  await_hosts "$settle_seconds" has_settled "$others"
  wait "$own"
  echo "waiting for the hosts that go off earlier: ${earlier:-none}"
  await_hosts "$turn_seconds" is_off "$earlier"
  # The next hosts take this one for off once it has left the mesh, which systemd would do while Ceph is still stopping.
  timeout 20 systemctl stop 'ceph-*@*.service'
  # On the UPS's host: the others still unmount their own disks after that.
  sleep "$last_seconds"
  echo "powering off"
  systemctl poweroff --check-inhibitors=no
}
