# Restores $claims from $archive. Each is unpacked into CLAIM/restoring, where the file `archive` marks it as complete.

. ../../components/backups/live/claims.sh

claims_in_archive() {
  use_borg
  borg list --lock-wait 600 --short "$repository::$archive" 're:^[^/]+/data$'
}

is_unpacked() { [ -d "$claim/restoring/data" ] && grep -qsxF "$archive" "$claim/restoring/archive"; }

unpack_claims() {
  take_turn
  enter_claims
  missing=
  for claim in $claims; do
    is_unpacked || { rm -rf "$claim/restoring"; missing="$missing $claim"; }
  done
  [ -n "$missing" ] || return 0
  borg list --lock-wait 600 --format '{size}{NL}' "$repository::$archive" $missing >"$work/.sizes"
  needed=$(awk '{ sum += $1 } END { printf "%.0f", sum / 1048576 + 1 }' "$work/.sizes")
  free=$(df -Pm . | awk 'NR == 2 { print $4 }')
  [ "$needed" -le "$free" ] ||
    give_up "the backup needs $needed MiB beside the present data, and $directory has $free MiB free; make room, and run this again"
  for claim in $missing; do
    mkdir "$claim/restoring"
    # Numeric IDs, since the users are those of containers. Exit code 1 may mean that a file was not written.
    env -C "$claim/restoring" borg extract --lock-wait 600 --numeric-ids --sparse --strip-components 1 \
      "$repository::$archive" "$claim/data"
    sync -f "$claim/restoring"
    echo "$archive" >"$claim/restoring/archive"
  done
}

# Prints where the previous data is kept. After an interruption, claims that were already swapped are unpacked and swapped
# again: the release may have run on them since.
exchange_claims() {
  take_turn
  enter_claims
  await_unused
  for claim in $claims; do
    is_unpacked || give_up "another restore has come between; run this again"
  done
  former=before-restore-$(date +%Y-%m-%dT%H.%M.%S)
  for claim in $claims; do
    if [ -e "$claim/data" ]; then
      mv -T --backup=numbered "$claim/data" "$claim/$former"
      echo "$directory/$namespace/$claim/$former"
    fi
    mv -T "$claim/restoring/data" "$claim/data"
    rm -r "$claim/restoring"
  done
  sync -f .
}

# An NFS client caches a name for up to a minute, and would give a pod the previous folder. Listing its parent refreshes it.
refresh_claims() {
  for claim in $claims; do within 20 ls "$directory/$namespace/$claim" >/dev/null; done
}
