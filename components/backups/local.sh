# Local volumes in the backup of a release. Borg gets one directory with a CLAIM/data for each volume, wherever that is: a link to
# what this host has, and a copy of what another node has.

. ../releases/live/hold.sh
. ./live/claims.sh
. ./live/node-pod.sh

# Sets `$claims` to all volumes of the release, and `$remote` to "CLAIM:NODE" for those to fetch. Enters their directory.
enter_volumes() {
  remove_copies
  locals=$(local_volumes)
  claims=$(release_claims)
  # The claim of a volume that has just become local may still exist.
  claims=$(printf '%s\n' "$claims" | grep -vxF -e "$(printf '%s\n' "$locals" | cut -d : -f 1)" | sort -u)
  remote=
  [ -n "$claims$locals" ] || give_up "it has no volume in the cluster"
  [ -z "$claims" ] || enter_claims
  [ -n "$locals" ] || return 0
  make_folder "$LOCAL_DIRECTORY/.backup"
  cd "$LOCAL_DIRECTORY/.backup" || exit
  for claim in $claims; do ln -s "$directory/$namespace/$claim" "$claim"; done
  for volume in $locals; do
    claim=${volume%:*} node=${volume#*:}
    claims="$claims $claim"
    if [ "$node" = "$own_node" ]; then
      ln -s "$LOCAL_DIRECTORY/$namespace/$claim" "$claim"
      [ -d "$claim/data" ] || give_up "$node has no folder $LOCAL_DIRECTORY/$namespace/$claim/data"
    else
      mkdir -p "$claim/data"
      remote="$remote $volume"
    fi
  done
}

# Also those that a killed backup has left.
remove_copies() {
  [ -d "$LOCAL_DIRECTORY/.backup" ] || return 0
  rm -rf --one-file-system "$LOCAL_DIRECTORY/.backup"
  bounded -n kube-system delete pods -l croft.internal/backup-reader --now --wait=false </dev/null >/dev/null || :
}

reader_runs() { [ "$(bounded -n kube-system get pod "$reader" -o 'jsonpath={.status.phase}')" = Running ]; }

start_readers() {
  fetched_at=$(date +%s)
  for node in $(printf '%s\n' $remote | cut -d : -f 2 | sort -u); do
    reader=croft-backup-reader-$node
    kubectl -n kube-system delete pod "$reader" --ignore-not-found --now --timeout 60s >/dev/null &&
      run_on_node "$reader" "$node" --labels croft.internal/backup-reader=yes --command -- sleep "$READER_SECONDS" &&
      await 180 "the pod kube-system/$reader" reader_runs ||
      give_up "its local volume cannot be read, since the pod kube-system/$reader does not start on $node"
  done
}

# `fetch_volumes running|stopped` brings the copies up to date.
fetch_volumes() {
  for volume in $remote; do
    claim=${volume%:*} node=${volume#*:}
    source=$LOCAL_DIRECTORY/$namespace/$claim/data reader=croft-backup-reader-$node
    if [ "$1" = running ]; then require_room; else distrust_recent "$claim/data" "$fetched_at"; fi
    relay='exec kubectl --server "https://$api" -n kube-system exec -i "$0" -- chroot /host "$@"'
    said=$(env api="$server" rsync $RSYNC_OPTIONS --timeout 600 --blocking-io --rsh "sh -c '$relay'" \
      "$reader:$source/" "$claim/data/" 2>&1 </dev/null) && continue
    # Files vanish while the application runs.
    [ "$?$1" = 24running ] || give_up "its volume $claim cannot be copied from $node: $(printf '%s\n' "$said" | head -n 1)"
  done
}

require_room() {
  needed=$(kubectl -n kube-system exec "$reader" -- chroot /host sh -c "$MEASURE_COPY" measure "$source" </dev/null)
  needed=$((needed - $(du -sm "$claim/data" | cut -f 1))) free=$(free_mebibytes .)
  [ "$needed" -le "$free" ] ||
    give_up "a copy of $claim from $node needs $needed MiB in $LOCAL_DIRECTORY on $own_node, which can spare $free MiB; make room there"
}
