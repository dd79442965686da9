# Reads the copy of the backups. components/data/backups/live/bucket.sh describes what is in the bucket.

. ../../components/data/backups/live/bucket.sh
. ../../components/data/backups/live/state.sh
. ../../components/data/volumes/live/folders.sh

# Facts `missing` and `fetched:HOST`, the name of the copy that $restored has of that host.
survey_fetched() {
  [ -f "$BUCKET_CONFIG" ] && [ -f "$COPY_PASSPHRASE" ] || fact missing yes
  for note in "$restored"/[!_]*/croft-fetched; do
    host=${note%/*}
    [ ! -f "$note" ] || fact "fetched:${host##*/}" "$(cat "$note")"
  done
}

# Prints "PATH;BYTES" for each file.
list_bucket() {
  use_bucket
  ask_bucket lsf -R --files-only --format ps copy:
}

# Downloads the files on stdin from $series, as the repository $restored/$host. It continues an interrupted download.
fetch_copy() {
  set -eu
  use_bucket
  export HOME="$work"
  cat >"$work/files"
  mkdir -p "$restored"
  find "$restored" -mindepth 1 -maxdepth 1 -name "_${host}_*" ! -path "$partial" -exec rm -rf {} +
  mkdir -p "$partial"
  chmod 0700 "$partial"
  needed=$((mebibytes - $(du -sm "$partial" | cut -f 1))) free=$(free_mebibytes "$partial")
  [ "$needed" -le "$free" ] ||
    { echo "the copy needs $needed MiB, and $restored has $free MiB free; make room, and run this again" >&2; exit 1; }
  run_rclone copy --size-only --files-from-raw "$work/files" "copy:$series" "$partial"
  # With the same ID, a host that knows the original would take this for a replay attack, and use one cache for both.
  borg config "$partial" id "$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')"
  borg config "$partial" additional_free_space 0
  # Builds the index, for which it reads and verifies every segment.
  if ! output=$(borg list --short "$partial" 2>&1 >/dev/null); then
    case $output in
      *"is incorrect"*) echo "the copy was made with another passphrase; set backupPassphrase to that one, and run \`pulumi up\`" ;;
      *) printf '%s\n' "$output" | tail -n 3; echo "Borg cannot open this copy; --at takes an earlier one" ;;
    esac >&2
    exit 1
  fi
  # New backups must not go here, since they would use counters of the cipher again. Borg now finds no room to commit one.
  borg config "$partial" additional_free_space 1000P
  echo "$name" >"$partial/croft-fetched"
  rm -rf "${restored:?}/$host"
  mv -T "$partial" "$restored/$host"
}

# A reinstalled host has neither keys nor passphrase, and this must leave nothing behind on it.
open_bucket_on_fresh_host() {
  set -eu
  command -v borg >/dev/null && command -v rclone >/dev/null ||
    { echo "Borg or rclone is missing; run \`apt install borgbackup rclone\` there" >&2; exit 1; }
  use_bucket
  folder=$(mktemp -d /run/croft-open.XXXXXX)
  trap 'rm -rf "$folder"' EXIT
  cd "$folder"
  export HOME="$folder"
  [ -n "$config_with_keys" ] || return 0
  printf '%s' "$config_with_keys" >rclone.conf
  printf '%s' "$passphrase" >passphrase
  rclone_config=$folder/rclone.conf keys_advice="run this again with the right ones"
  export BORG_PASSCOMMAND="cat $folder/passphrase"
}

list_copied_states() {
  open_bucket_on_fresh_host
  ask_bucket lsf --files-only "copy:$STATES_FOLDER"
}

fetch_copied_state() {
  open_bucket_on_fresh_host
  ask_bucket copyto "copy:$STATES_FOLDER/$archive.tar" state.tar
  unpack_copied_state
  print_state run_borg
}
