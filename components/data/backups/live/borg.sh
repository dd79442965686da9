# Lets Borg open a host's repository. A question of Borg's would wait for ever.
use_borg() {
  export HOME="$BACKUP_HOME" BORG_PASSCOMMAND="cat $PASSPHRASE_FILE" BORG_RSH="ssh -F $SSH_CONFIG"
  export BORG_RELOCATED_REPO_ACCESS_IS_OK=yes BORG_WORKAROUNDS="$RENAME_WORKAROUND"
}

# A read needs nothing that Borg has kept on this host, which may be damaged, locked, or newer than the repository.
without_cache() { export BORG_BASE_DIR="$work/.borg"; }

# After a failure: discards Borg's cache of the repository $1 if that opens only without it. Fails if it has not.
heal_cache() {
  use_borg
  output=$(borg info --lock-wait 1 "$1" 2>&1) && return 1
  # These may pass by themselves, and without its cache, Borg reads every file again.
  case $output in
    *"/.cache/borg/"*"(timeout)"*) ;;
    *"(timeout)"* | *"Connection closed"* | *"No space left"* | *"is newer than repository"*) return 1 ;;
  esac
  work=$(mktemp -d) || return
  trap 'rm -rf "$work"' EXIT
  without_cache
  # For the comments, Borg opens each archive. With a damaged one, it could not build a new cache.
  id=$(borg list --lock-wait 1 --json --consider-checkpoints --format '{comment}' "$1" 2>/dev/null |
    python3 -c 'import json, sys; print(json.load(sys.stdin)["repository"]["id"])' 2>/dev/null) &&
    # Whatever uses the cache has a lock on the repository too.
    borg with-lock --lock-wait 1 "$1" rm -r "$HOME/.cache/borg/$id" 2>/dev/null &&
    echo "Borg's cache was damaged, and is rebuilt."
}

# borgmatic checks and repairs only the archives that it has made. Those of releases would still refer to lost chunks, which
# Borg then never stores again.
check_all_archives() {
  use_borg
  exec borg check --lock-wait 600 "$@" "$(cat "$HOME/repository")"
}

# Waits for whatever backs up or restores a release on this host. A backup then finds Borg's lock free while its release is stopped.
acquire_releases_lock() {
  use_borg
  [ -d "$BACKUP_HOME" ] || return 0
  exec 9>"$RELEASES_LOCK"
  flock -w 3 9 && return
  progress "Waiting for the backup or restore of a release on $(uname -n)."
  # The holder has a watchdog of its own. To ours, each attempt is progress.
  until flock -w 5 9; do :; done
}

# Before a control plane changes: makes a backup on the one that has the cluster's, and does nothing
# on the others and on a site without backups. Fails if there is no snapshot.
back_up_cluster() {
  grep -qs cluster=yes "/etc/systemd/system/$BACKUP_UNIT" || return 0
  progress "backing up the cluster"
  # No release is to be stopped while the API goes away. A backup that outlasts the wait removes this itself.
  touch "$CLUSTER_ONLY"
  timeout "$BACKUP_SECONDS" systemctl start "$BACKUP_UNIT" >/dev/null 2>&1 && _ended=0 || _ended=$?
  [ "$_ended" = 124 ] || rm -f "$CLUSTER_ONLY"
  # The snapshot is the first thing that it makes. What goes wrong with the files is for the next preview to say.
  [ "$_ended" = 0 ] || [ -f "$BACKUP_HOME/cluster/etcd.db" ] ||
    { echo "there is no snapshot of the cluster; see \`journalctl -u $BACKUP_UNIT\`" >&2; return 1; }
}
