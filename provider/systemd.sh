# Units of systemd.

# `at_boot UNIT`: prints whether the unit will start at the next boot, as `systemctl is-enabled` does; nothing without a
# unit file. `systemctl show` may be outdated: it has what systemd read last. `is-enabled` also says "enabled" if only
# an alias link is left, which starts nothing at boot, hence the check of .wants and .requires.
at_boot() (
  state=$(systemctl is-enabled -- "$1" 2>/dev/null)
  # Newer versions of systemd say this where older ones say nothing.
  [ "$state" != not-found ] || state=
  if [ "$state" = enabled ]; then
    state=disabled
    for link in /etc/systemd/system/*.wants/"$1" /etc/systemd/system/*.requires/"$1"; do
      if [ -h "$link" ]; then state=enabled; fi
    done
  fi
  echo "$state"
)

# `unmask UNIT`: removes a mask, permanent or runtime, so that the unit can be enabled and started again.
unmask() {
  case $(systemctl is-enabled -- "$1" 2>/dev/null) in
    masked) systemctl --quiet unmask -- "$1" ;;
    masked-runtime) systemctl --quiet unmask --runtime -- "$1" ;;
  esac
}

# `find_drop_ins UNIT [ALIAS...]`: sets `$drop_ins` to the drop-ins that were added to a unit on this host (`systemctl
# edit`, with or without --runtime, and `set-property`), not those that packages ship. The list is separated by blanks,
# so paths with whitespace are skipped.
find_drop_ins() {
  drop_ins=
  for called in "$@"; do
    for file in /etc/systemd/system/"$called.d"/*.conf /etc/systemd/system.control/"$called.d"/*.conf \
      /run/systemd/system/"$called.d"/*.conf /run/systemd/system.control/"$called.d"/*.conf \
      /usr/local/lib/systemd/system/"$called.d"/*.conf
    do
      case $file in *[[:space:]]*) continue ;; esac
      [ ! -f "$file" ] || drop_ins="$drop_ins $file"
    done
  done
}

# `remove_drop_ins UNIT`: for a unit that is declared without any.
remove_drop_ins() {
  find_drop_ins "$1"
  if [ -n "$drop_ins" ]; then rm -f -- $drop_ins && systemctl daemon-reload; fi
}

# `stopped PID`: whether a signal has stopped the process. It does nothing then, though systemd calls it running.
stopped() {
  { read -r _stat <"/proc/$1/stat"; } 2>/dev/null || return 1
  case ${_stat##*) } in T*) ;; *) return 1 ;; esac
}

# `wake_unit UNIT`: resumes the unit's stopped processes, which would otherwise not react to a request to terminate, and
# thaws the unit: a restart does that by itself with systemd 252, and is refused with 257.
wake_unit() {
  systemctl thaw -- "$1" 2>/dev/null || :
  systemctl kill --signal=CONT -- "$1" 2>/dev/null || :
}

# `last_log_lines UNIT`: the last line of its log that names an error; without one, its last line. Messages of systemd
# about the unit count only if the unit itself has logged nothing, and the lines of a stack trace never do.
last_log_lines() (
  for whose in "_SYSTEMD_UNIT=$1" "UNIT=$1"; do
    output=$(journalctl -q -n 100 --no-pager -o cat "$whose" | grep -vE '^[[:space:]]|^goroutine |[[:alnum:]][(].*[)]$') ||
      continue
    printf '%s\n' "$output" | grep -iE 'error|fail|fatal|panic|cannot|denied|no space' | tail -n 1 | grep . ||
      printf '%s\n' "$output" | tail -n 1
    return
  done
)

# `start_and_verify ACTION UNIT`: has systemctl start, restart or reload a unit, and fails with the end of its log if it does
# not stay up. Many daemons notify systemd when they are ready. Others count as started before they have read a line of
# their configuration, so they are watched for some seconds: in case they exit or are restarted.
start_and_verify() (
  invocation_id() { systemctl show -p InvocationID --value -- "$1"; }
  if systemctl "$1" -- "$2"; then
    case $(systemctl show -p Type --value -- "$2") in simple | exec | idle) polls=10 ;; *) polls=1 ;; esac
    first=$(invocation_id "$2")
    while sleep 0.4 && systemctl --quiet is-active -- "$2" && [ "$(invocation_id "$2")" = "$first" ]; do
      polls=$((polls - 1))
      [ "$polls" -gt 0 ] || return 0
    done
  fi
  echo "$2 is not running; last log lines:" >&2
  journalctl -q -n 8 --no-pager -o cat -u "$2" >&2 || true
  return 1
)
