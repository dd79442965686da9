# Operations on the Borg repository $repository. A running backup locks it, so each of them waits for the lock.

. ../../backups/live/borg.sh

# Prints the names of the repositories in $folder. The name of an unfinished download begins with "_".
list_repositories() {
  for config in "$folder"/[a-z0-9]*/config; do
    [ ! -d "${config%/*}/data" ] || basename "${config%/*}"
  done | grep . || { echo "$folder has no Borg repository; mount its disk, or run \`pulumi up\` first" >&2; exit 1; }
}

list_archives() {
  acquire_releases_lock
  borg list --lock-wait "$LOCK_WAIT" --json "$repository"
}

# A host that has no trace of a release's backup is not worth waiting for, since its own backup may take hours.
list_archives_if_free() {
  use_borg
  for trace in "$SIZES_FOLDER/$RELEASE_SERIES"* "$HOME"/.cache/borg/*/files.*; do
    if [ -e "$trace" ]; then list_archives; return; fi
  done
  borg list --lock-wait 5 --json "$repository" || echo '{"archives": []}'
}

describe_archive() {
  acquire_releases_lock
  borg info --lock-wait "$LOCK_WAIT" --json "$repository::$archive"
}

claims_in_archive() {
  acquire_releases_lock
  borg list --lock-wait "$LOCK_WAIT" --short "$repository::$archive" 're:^[^/]+/data$'
}

# Prints a file of the archive. Exit code 1 means that it has none of this name.
print_file() {
  acquire_releases_lock
  borg extract --lock-wait "$LOCK_WAIT" --stdout "$repository::$archive" "$file" || [ $? = 1 ]
}

# Prints "d" if $path is a folder, and nothing if the archive lacks it.
print_type() {
  acquire_releases_lock
  borg list --lock-wait "$LOCK_WAIT" --format '{type}' "$repository::$archive" "pf:$path"
}

list_entries() {
  acquire_releases_lock
  borg list --lock-wait "$LOCK_WAIT" --format '{type} {size} {isomtime} {path}{NUL}' "$repository::$archive" "pp:$path"
}

# Prints the version of the files cache that a host's backup was made with. Exit code 1 means that it has no such note.
print_cache_version() {
  use_borg
  borg extract --lock-wait "$LOCK_WAIT" --stdout "$repository::$archive" "${CACHE_VERSION_NOTE#/}" || [ $? = 1 ]
}

# Prints, as JSON, what restoring $path from $archive would change.
survey_path() {
  use_borg
  set -e
  borg list --lock-wait "$LOCK_WAIT" --json-lines --format '{size}{mtime}{source}' "$repository::$archive" "${path#/}" >"$work/files"
  python3 "$work/survey.py" "$cut" "$into" <"$work/files"
}

extract_path() {
  use_borg
  set -e
  mkdir -p "$into"
  cd "$into"
  # Borg's exit code 1 is a warning about individual files, such as one whose owner no longer exists.
  borg extract --lock-wait "$LOCK_WAIT" --strip-components "$strip" "$repository::$archive" "${path#/}" || [ $? = 1 ]
}

# The state is on stdin.
keep_state() {
  use_borg
  set -e
  folder=$(mktemp -d /run/croft-state.XXXXXX)
  trap 'rm -rf "$folder"' EXIT
  cd "$folder"
  cat >state.json
  printf '%s' "$settings" >"Pulumi.$stack.yaml"
  printf '%s' "$inventory" >inventory.yaml
  borg create --lock-wait "$LOCK_WAIT" "$repository::$SERIES{now:%Y-%m-%dT%H:%M:%S}" state.json "Pulumi.$stack.yaml" inventory.yaml
  # borgmatic prunes only the host's own backups.
  borg prune --lock-wait "$LOCK_WAIT" --glob-archives "$SERIES*" \
    --keep-daily "$daily" --keep-weekly "$weekly" --keep-monthly "$monthly" "$repository"
  printf '%s' "$last_up" | put 0600 "$NOTE"
}

open_on_fresh_host() {
  use_borg
  set -e
  command -v borg >/dev/null || { echo "Borg is missing; run \`apt install borgbackup\` there" >&2; exit 1; }
  folder=$(mktemp -d /run/croft-open.XXXXXX)
  trap 'rm -rf "$folder"' EXIT
  cd "$folder"
  # A reinstalled host has no passphrase file, and this must leave nothing behind on it.
  if [ ! -f "$PASSPHRASE_FILE" ]; then
    printf '%s' "$passphrase" >passphrase
    export HOME="$folder" BORG_PASSCOMMAND="cat $folder/passphrase"
  fi
}

list_states() {
  open_on_fresh_host
  borg list --lock-wait "$LOCK_WAIT" --json --glob-archives "$SERIES*" "$repository"
}

fetch_state() {
  open_on_fresh_host
  borg extract --lock-wait "$LOCK_WAIT" "$repository::$archive"
  for file in state.json "Pulumi.$stack.yaml" inventory.yaml; do factf "$file" <"$file"; done
}
