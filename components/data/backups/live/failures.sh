# Turns Borg's failures, many of which are Python tracebacks, into one sentence about $repository.

. ../../../../provider/systemd.sh
. ./borg.sh

# Prints the cause in Borg's output $1, and its remedy. Fails if it knows none. recovery/readers.ts recognises the first three.
known_cause() {
  case $1 in
    *"acquire the lock"*"(timeout)"*)
      echo "$repository is locked by another backup, check or copy; try again when it has ended. If none is running, see docs/recovery/repositories.md#a-stale-lock" ;;
    *"No space left on device"* | *"Insufficient free space"* | *quota*exceeded*)
      echo "the disk of $repository, or that of this host, is full; \`npx croft backup prune\` frees space among the backups" ;;
    *"Read-only file system"*) echo "the disk of $repository, or that of this host, is read-only; \`dmesg\` may say why" ;;
    # Only the owner can know that this is no replay attack. Borg's other security files stay, since one prevents nonce reuse.
    *"is newer than repository"*)
      echo "its repository is older than the one that it knows; if you have put an older copy there, accept it as root on that host with \`rm -rf $BACKUP_HOME/.cache/borg $BACKUP_HOME/.config/borg/security/*/manifest-timestamp && systemctl start $BACKUP_UNIT\`" ;;
    *)
      printf '%s\n' "$1" | grep -qE "$DAMAGE_PATTERN" || return 1
      echo "$repository is damaged; docs/recovery/repositories.md#a-damaged-repository says how to repair it" ;;
  esac
}

# The same, or else the exception that ends a traceback, or else the last lines.
explain_borg() {
  known_cause "$1" ||
    printf '%s\n' "$1" | grep -E '^(Remote: )?[A-Za-z_.]*Error(:|$)' | tail -n 1 | grep . ||
    printf '%s\n' "$1" | sed '/^Traceback/,$d' | tail -n 3
}

# Exit code 1 is a warning, which is passed on as it is.
run_borg() {
  { _errors=$(borg "$@" 2>&1 >&6) && _code=0 || _code=$?; } 6>&1
  if [ "$_code" -gt 1 ]; then explain_borg "$_errors" >&2; else printf '%s' "$_errors" >&2; fi
  return "$_code"
}

# `read_borg ACTION ARGUMENT...`, with $lock_options.
read_borg() (
  without_cache
  action=$1
  shift
  run_borg "$action" $lock_options "$@"
)

# Fact `failed`, if the host's last backup has. The backups of releases explain their own failures.
report_failure() {
  systemctl -q is-failed "$BACKUP_UNIT" || return 0
  repository=$(cat "$BACKUP_HOME/repository")
  attempt=$(systemctl show -P InvocationID "$BACKUP_UNIT")
  log=$(journalctl -q -o cat "_SYSTEMD_INVOCATION_ID=$attempt" | grep -vE '^(error: )?release ')
  fact failed "$(known_cause "$log" || last_log_lines "$BACKUP_UNIT")"
}
