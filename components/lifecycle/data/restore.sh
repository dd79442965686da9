# Restores $claims from $archive. Each is unpacked into CLAIM/restoring, where the file `archive` marks it as complete.

. ../../backups/live/borg.sh
. ../../volumes/live/folders.sh

give_up() { echo "$1" >&2; exit 1; }

enter_claims() {
  set -eu
  for claim in $claims; do
    [ -d "$directory/$namespace/$claim" ] && [ ! -e "$directory/$namespace/$claim/released" ] ||
      give_up "the claim $claim has no folder in $directory/$namespace: that is not mounted, or the claim is of another class"
  done
  cd "$directory/$namespace" || exit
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

# Prints the number of the files of $claim that have changed since $since, and their bytes.
measure_newer() {
  find "$directory/$namespace/$claim/data" -type f -newermt "@$since" -printf '%s\n' 2>/dev/null |
    awk '{ sum += $1 } END { printf "%d %.0f\n", NR, sum }'
}

is_unpacked() { [ -d "$claim/restoring/data" ] && grep -qsxF "$archive" "$claim/restoring/archive"; }

require_space() {
  free=$(free_mebibytes .)
  [ "$needed" -le "$free" ] ||
    give_up "the backup needs $needed MiB beside the present data, and $directory has $free MiB free; make room, and run this again"
}

unpack_claims() {
  enter_claims
  missing=
  for claim in $claims; do
    is_unpacked || { rm -rf "$claim/restoring"; missing="$missing $claim"; }
  done
  [ -n "$missing" ] || return 0
  acquire_releases_lock
  borg list --lock-wait "$LOCK_WAIT" --format '{size}{NL}' "$repository::$archive" $missing >"$work/.sizes"
  needed=$(awk '{ sum += $1 } END { printf "%.0f", sum / 1048576 + 1 }' "$work/.sizes")
  require_space
  for claim in $missing; do
    mkdir "$claim/restoring"
    # Numeric IDs, since the users are those of containers. Exit code 1 may mean that a file was not written.
    env -C "$claim/restoring" borg extract --lock-wait "$LOCK_WAIT" --numeric-ids --sparse --strip-components 1 \
      "$repository::$archive" "$claim/data"
    sync -f "$claim/restoring"
    echo "$archive" >"$claim/restoring/archive"
  done
}

# Creates the folders of local volumes, and of claims that the cluster does not have yet.
make_claims() {
  set -eu
  [ -z "$mount_point" ] || mountpoint -q "$mount_point/." || give_up "$mount_point is not mounted"
  for claim in $claims; do
    make_folder "$directory/$namespace/$claim"
    rm -f "$directory/$namespace/$claim/released"
  done
}

# For a volume of another host, the backup is unpacked in a $directory of its own first. Fact `needed`: its size in MiB.
unpack_for_other_host() {
  set -eu
  remove_unpacked
  make_folder "$directory"
  mkdir -p "$directory/$namespace/$claims"
  unpack_claims
  fact needed "$needed"
}

remove_unpacked() { rm -rf --one-file-system "${directory:?}"; }

# On that other host, before and after the copy.
begin_receiving() {
  enter_claims
  rm -rf "$claims/restoring"
  require_space
}

end_receiving() {
  enter_claims
  sync -f "$claims/restoring"
  echo "$archive" >"$claims/restoring/archive"
}

# Prints where the previous data is kept. After an interruption, claims that were already swapped are unpacked and swapped
# again: the release may have run on them since.
exchange_claims() {
  enter_claims
  for claim in $claims; do
    is_unpacked || give_up "the unpacked backup of $claim is gone; run this again"
  done
  former=before-restore-$(date +%Y-%m-%dT%H.%M.%S)
  for claim in $claims; do
    if [ -e "$claim/data" ]; then
      mv -T --backup=numbered "$claim/data" "$claim/$former"
      echo "$directory/$namespace/$claim/$former"
    fi
    mv -T "$claim/restoring/data" "$claim/data"
    rm -r "$claim/restoring"
    # For the next `pulumi up`, which cannot tell these data from a stale copy.
    case " $new_claims " in *" $claim "*) : >"$claim/restored" ;; esac
  done
  sync -f .
}
