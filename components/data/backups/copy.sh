# Copies the repositories of $hosts in $folder to the bucket. live/bucket.sh describes what is there.
#
# Borg only adds numbered segment files, and removes those that it has compacted. So the segments up to a commit are the
# repository as it was then, and no copy has to overwrite or remove anything of an earlier one.
# See "Data structures and file formats" in Borg's documentation.

. ./live/bucket.sh

# `copy_backups [--link HOST]`
copy_backups() {
  stage=$folder/_staging scratch=$COPY_HOME/scratch
  if [ "${1-}" = --link ]; then link_segments "$folder/$2"; else every_repository; fi
}

# One that fails does not keep the others from being copied. The last line is what a preview and the status show.
every_repository() {
  use_bucket
  write_copy_metric
  why=$(ask_bucket lsf copy: 2>&1 >/dev/null) || { echo "error: $why." >&2; exit 1; }
  # Borg would take the staged repository and the real one for the same, if it had one cache for both.
  export HOME="$scratch"
  # The links would keep the space of compacted segments in use.
  trap 'rm -rf "$stage" "$scratch"' EXIT
  trap 'exit 143' TERM
  time=$(date -u +%Y-%m-%dT%H.%M.%SZ) failures='' copied=''
  for host in $hosts; do
    rm -rf "$stage" "$scratch"
    mkdir -m 0700 "$scratch"
    echo "it could not be copied; see \`journalctl -u $COPY_UNIT\`" >"$scratch/why"
    # In a condition, `set -e` would have no effect.
    (copy_repository)
    code=$?
    [ "$code" = 0 ] || failures="$failures; repository $host: $(cat "$scratch/why")"
    [ ! -f "$scratch/copied" ] || copied=yes
  done
  [ -z "$failures" ] || { echo "error: ${failures#; }." >&2; exit 1; }
  [ -z "$copied" ] || touch "$COPY_HOME/done"
  write_copy_metric
}

refuse_copy() { echo "$1" >"$scratch/why"; exit 1; }

refuse_damaged() { refuse_copy "it is damaged, so its copy stays as it is; see docs/recovery/repositories.md#a-damaged-repository"; }

copy_repository() {
  set -e
  repository=$folder/$host
  if [ ! -f "$repository/config" ]; then
    case " $offline " in *" $host "*) return 0 ;; esac
    refuse_copy "it is missing, so its copy stays as it is; \`npx croft up\` creates a new one"
  fi
  stage_repository
  borg list --short "$stage" >"$scratch/archives" || refuse_damaged
  # Many drafts are deleted at once, which is no loss of backups.
  count=$(grep -vc '^release@_' "$scratch/archives" || :)
  if [ "$count" = 0 ]; then
    [ ! -f "$repository/croft-copy" ] || refuse_copy "it has no backups any more, so its copy stays as it is"
    echo "$host has no backup yet."
    return 0
  fi
  choose_series
  obsolete=$COPY_HOME/obsolete/$host-$series is_checked=''
  if [ -z "$(find "$obsolete" -mtime "-$KEPT_DAYS" 2>/dev/null)" ]; then
    echo "Checking the repository of $host."
    borg check "$stage" || refuse_damaged
    is_checked=yes
  fi
  # Before the upload, so that an interrupted one continues.
  echo "$series $last $count" >"$repository/croft-copy.new"
  sync "$repository/croft-copy.new"
  mv "$repository/croft-copy.new" "$repository/croft-copy"
  upload_state
  upload_repository
  [ -z "$is_checked" ] || remove_obsolete
  touch "$scratch/copied"
}

# Borg's lock keeps backups out only while the files are linked. An upload may take days, and no backup could wait that long.
stage_repository() {
  mkdir -m 0700 "$stage"
  if ! said=$(borg with-lock --lock-wait "$LOCK_SECONDS" "$repository" sh "$0" --link "$host" 2>&1); then
    printf '%s\n' "$said" >&2
    case $said in
      *"acquire the lock"*) refuse_copy "it is in use, or its lock cannot be taken; see \`journalctl -u $COPY_UNIT\`" ;;
      *"cp: "* | *"free space"* | *"No space"*) exit 1 ;;
      *) refuse_damaged ;;
    esac
  fi
  last=$(last_commit "$stage")
}

last_commit() { find "$1/" -maxdepth 1 -name 'index.*' | sed -n 's/.*\.\([0-9][0-9]*\)$/\1/p' | sort -n | tail -n 1; }

# `with-lock` itself has begun another segment, whose number Borg would use again after a crash.
link_segments() {
  set -e
  last=$(last_commit "$1")
  cp "$1/README" "$1/config" "$1"/*."$last" "$stage/"
  cp -al "$1/data" "$stage/"
  find "$stage/data" -type f | awk -F / -v last="$last" '$NF !~ /^[0-9]+$/ || $NF + 0 > last' | xargs -r rm --
}

# Sets `$series`, the repository's folder in the bucket. The note on it is in the repository, so that it is lost or gets
# older with it. A repository that does not continue what was copied gets a new folder, and the former one stays for good.
choose_series() {
  if [ -f "$repository/croft-copy" ] && read -r series noted_last noted_count <"$repository/croft-copy"; then
    run_rclone lsf -R --files-only --format ps "copy:$host/$series" >"$scratch/there"
    if [ "$last" -ge "$noted_last" ] && [ $((2 * count)) -ge "$noted_count" ] && has_same_segments; then return; fi
    echo "The repository of $host does not continue its copy in $host/$series, which stays as it is."
  fi
  series=$(date -u +%Y-%m-%d)-$(od -An -N4 -tx1 /dev/urandom | tr -d ' ')
  : >"$scratch/there"
}

# Whether the bucket has no segment that the repository has in another size, or has never sent.
has_same_segments() {
  find "$stage/data" -type f -printf 'data/%P;%s\n' | awk -F ';' -v sent="$noted_last" '
    NR == FNR { size[$1] = $2; next }
    /^data\// { split($1, path, "/"); if (path[3] + 0 > sent || ($1 in size && size[$1] != $2)) exit 1 }' - "$scratch/there"
}

# The state is needed before there is a site, and so before there may be room for a whole repository.
upload_state() {
  archive=$(grep "^$STATE_SERIES" "$scratch/archives" | grep -v '\.checkpoint' | tail -n 1)
  [ -n "$archive" ] || return 0
  mkdir "$scratch/state"
  env -C "$scratch/state" borg extract "$stage::$archive" || refuse_damaged
  said=$(borg init --encryption repokey-blake2 "$scratch/repository" 2>&1) || { printf '%s\n' "$said" >&2; exit 1; }
  env -C "$scratch/state" borg create "$scratch/repository::$archive" .
  tar -cf "$scratch/state.tar" -C "$scratch" repository
  run_rclone copyto "$scratch/state.tar" "copy:$STATES_FOLDER/$archive.tar"
}

# A segment that the bucket has is never sent again, so one that rots at home stays intact there.
upload_repository() {
  echo "Copying the repository of $host to $host/$series."
  run_rclone copy --ignore-existing --stats 5m --stats-one-line --stats-log-level NOTICE "$stage/data" "copy:$host/$series/data"
  # The key in `config` changes with the passphrase. It has just opened the repository.
  run_rclone copy --ignore-times --include /config --include /README "$stage" "copy:$host/$series"
  : >"$scratch/complete"
  run_rclone copyto "$scratch/complete" "copy:$host/$series/copies/$time-$last"
}

# After a check. Removes what was obsolete at the check before, and notes what is obsolete now.
remove_obsolete() {
  find "$stage" -type f -printf '%P\n' >"$scratch/here"
  cut -d ';' -f 1 "$scratch/there" | grep -vxF -f "$scratch/here" >"$scratch/obsolete" || [ $? = 1 ]
  # A copy stops being listed before it loses a segment.
  for part in copies data; do
    if grep -sxF -f "$scratch/obsolete" "$obsolete" | grep "^$part/" >"$scratch/due"; then
      run_rclone delete --files-from-raw "$scratch/due" "copy:$host/$series"
    fi
  done
  mkdir -p "${obsolete%/*}"
  mv "$scratch/obsolete" "$obsolete"
}
