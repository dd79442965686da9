# Waiting, with a timeout.

# `await SECONDS WHAT COMMAND...`: retries the command every second until it succeeds. The time that the command itself
# takes counts too, by the uptime, because the clock may be set meanwhile. `$left` are the seconds that then remain.
await() {
  left=$1 what=$2
  shift 2
  while read -r up _ </proc/uptime && begun=${up%%.*} && ! "$@"; do
    read -r up _ </proc/uptime
    left=$((left - 1 - (${up%%.*} - begun)))
    [ "$left" -gt 0 ] || { echo "timed out waiting for $what" >&2; return 1; }
    sleep 1
  done
}

# `within SECONDS COMMAND...`: the command's output and exit code, or 124 on timeout. A mount whose daemon
# has died blocks every process that touches it, and signals do not help, so `timeout` would wait for ever. Here the
# blocked process is left behind.
within() {
  _within=$(mktemp -d "$work/.within.XXXXXX") _left=$(($1 * 10)); shift
  { "$@" >"$_within/out" 2>/dev/null; echo $? >"$_within/code"; } </dev/null >/dev/null 2>&1 8>&- &
  while [ ! -s "$_within/code" ] && [ "$_left" -gt 0 ]; do sleep 0.1; _left=$((_left - 1)); done
  [ -s "$_within/code" ] || return 124
  cat "$_within/out"
  return "$(cat "$_within/code")"
}
