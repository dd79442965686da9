# Deletes archives from $repository, on a host that writes to it.

. ../../components/data/backups/live/failures.sh

# Facts `archives`, as JSON, and `sizes:NAME` for the host's notes.
survey_repository() {
  acquire_releases_lock
  listed=$(read_borg list --json --consider-checkpoints --format '{comment}' "$repository") || exit
  fact archives "$listed"
  for note in "$SIZES_FOLDER"/*; do [ ! -f "$note" ] || factf "sizes:${note##*/}" <"$note"; done
}

# Prints the archives that the options in $keep do not keep, for each of $patterns.
print_expired() {
  acquire_releases_lock
  set -f
  for pattern in $patterns; do
    listed=$(run_borg prune $lock_options --dry-run --list $keep --glob-archives "$pattern" "$repository" 2>&1) ||
      { printf '%s\n' "$listed" >&2; exit 1; }
    printf '%s\n' "$listed" | awk '/^Would prune:/ { print $3 }'
  done
}

# Exit code 1 means that one of $archives is gone already. Without any, Borg would delete the repository.
delete_archives() {
  acquire_releases_lock
  [ -z "$archives" ] || run_borg delete $lock_options "$repository" $archives || [ $? = 1 ] || exit 1
  run_borg compact $lock_options "$repository"
}
