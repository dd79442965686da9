# Operations on the Borg repository $repository. A running backup locks it, so each of them waits for the lock.

. ../backups/live/clock.sh
. ../backups/live/server.sh
. ../backups/live/state.sh

list_repositories() {
  repository_names | grep . || { echo "$folder has no Borg repository; mount its disk, or run \`npx croft up\` first" >&2; exit 1; }
}

list_archives() {
  acquire_releases_lock
  read_borg list --json "$repository"
}

# A host that has no trace of a release's backup is not worth waiting for, since its own backup may take hours.
list_archives_if_traced() {
  use_borg
  for trace in "$SIZES_FOLDER/$RELEASE_SERIES"* "$HOME"/.cache/borg/*/files.*; do
    if [ -e "$trace" ]; then list_archives; return; fi
  done
  echo '{"archives": []}'
}

print_comment() {
  acquire_releases_lock
  read_borg list --format '{comment}' --glob-archives "$archive" "$repository"
}

# Prints "VOLUME/data" for each volume of the archive, and then "FILES BYTES". `borg info` would need a cache of all archives.
summarise_archive() {
  acquire_releases_lock
  { read_borg list --format '{type} {size} {path!a}{NL}' "$repository::$archive" && echo complete; } | awk '
    $1 == "-" { files += 1; bytes += $2 }
    NF == 3 && $3 ~ "^.[^/]+/data.$" { print substr($3, 2, length($3) - 2) }
    { last = $0 }
    END { if (last != "complete") exit 1; printf "%d %.0f\n", files, bytes }'
}

# Prints a file of the archive. Exit code 1 means that it has none of this name.
print_file() {
  acquire_releases_lock
  read_borg extract --stdout "$repository::$archive" "$file" || [ $? = 1 ]
}

# Prints "d" if $path is a folder, and nothing if the archive lacks it.
print_type() {
  acquire_releases_lock
  read_borg list --format '{type}' "$repository::$archive" "pf:$path"
}

# Prints something if the archive has more than folders at $path.
print_any_file() {
  acquire_releases_lock
  { read_borg list --format '{type}{NL}' "$repository::$archive" "pp:$path" || echo failed; } | grep -m 1 -vx d || :
}

# Prints the time $seconds since 1970 as this host's Borg would.
print_local_time() { date -d "@$seconds" '+%F %T'; }

list_entries() {
  acquire_releases_lock
  read_borg list --format '{type} {size} {isomtime} {path}{NUL}' "$repository::$archive" "pp:$path"
}

# Prints the version of the files cache that a host's backup was made with. Exit code 1 means that it has no such note.
print_cache_version() {
  use_borg
  read_borg extract --stdout "$repository::$archive" "${CACHE_VERSION_NOTE#/}" || [ $? = 1 ]
}

# Prints, as JSON, what restoring $path from $archive would change. The arguments are a prefix for the command that compares.
survey_path() {
  use_borg
  set -e
  read_borg list --json-lines --format '{size}{mtime}{source}' "$repository::$archive" "${path#/}" >"$work/files"
  "$@" python3 "$work/survey.py" "$cut" "$into" <"$work/files"
}

# Prints the first of $archives that has a snapshot of the cluster. One that was made while etcd was down has none.
find_snapshot() {
  use_borg
  set -eu
  for archive in $archives; do
    found=$(read_borg list --short "$repository::$archive" "pf:${BACKUP_HOME#/}/cluster/etcd.db")
    [ -z "$found" ] || { echo "$archive"; return; }
  done
}

# Prints the series of a state, by the $outcome of its run. That of a failed run does not count if it was begun anew, at $created,
# after the last good one.
series_of_state() {
  if [ "$outcome" = succeeded ]; then echo "$SERIES"
  elif [ "$outcome" = diverged ] || { [ -s "$NOTE" ] && expr "$created" \> "$(cat "$NOTE")" >/dev/null; }; then echo "$DIVERGED_SERIES"
  else echo "$FAILED_SERIES"
  fi
}

# Stdin has a line with the project's tar archive in Base64, and then the state.
keep_state() {
  use_borg
  set -e
  folder=$(mktemp -d /dev/shm/croft-state.XXXXXX)
  trap 'rm -rf "$folder"' EXIT
  cd "$folder"
  sed -n -e '1w encoded' -e '1!p' >state.json
  base64 -d encoded >project.tar
  rm encoded
  printf '%s' "$settings" >"Pulumi.$stack.yaml"
  printf '%s' "$inventory" >inventory.yaml
  printf '%s' "$keys" >ssh-keys
  [ -z "$proof" ] || printf '%s' "$proof" >authentication.json
  series=$(series_of_state)
  # Each backup leaves a note, which is faster to ask than the repository.
  if [ ! -e "$NOTE" ] || [ -n "$(find "$HOME" -maxdepth 1 -type f -newermt now)" ]; then settle_clock "$repository" >&2; fi
  # With small chunks, the files of the project that have not changed take no new space.
  set -- create --lock-wait "$LOCK_WAIT" --chunker-params 12,20,16,4095 "$repository::$series{now:%Y-%m-%dT%H:%M:%S}" ./*
  run_borg "$@" || { (heal_cache "$repository") && run_borg "$@"; } || exit
  if [ "$series" = "$SERIES" ]; then printf '%s' "$state_time" | put 0600 "$NOTE"; fi
  # Pruning takes as long as the backup, and keeps all of the last week anyway.
  pruned=$NOTE-pruned-$series
  [ -z "$(find "$pruned" -mmin -1440 2>/dev/null)" ] || return 0
  set -- --keep-within 7d
  [ "$series" != "$SERIES" ] || set -- "$@" --keep-daily "$daily" --keep-weekly "$weekly" --keep-monthly "$monthly"
  # borgmatic prunes only the host's own backups.
  run_borg prune --lock-wait "$LOCK_WAIT" --glob-archives "$series*" "$@" "$repository"
  touch "$pruned"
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
  read_borg list --json "$repository"
}

fetch_state() {
  open_on_fresh_host
  print_state read_borg
}
