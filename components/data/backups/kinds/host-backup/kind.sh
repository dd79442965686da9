. ../../live/server.sh

read_backup() {
  use_borg
  if [ -f "$PASSPHRASE_FILE" ]; then
    sha256sum <"$PASSPHRASE_FILE" | cut -c1-64 | factf hash
    rights 0600 "$PASSPHRASE_FILE" | factf rights
  fi
  if [ -f "$HOME/repository" ]; then
    factf repository <"$HOME/repository"
    if [ -f "$HOME/done" ]; then fact newest "$(stat -c %Y "$HOME/done")"; fi
    if [ -f "$CACHE_VERSION_NOTE" ]; then factf cache_version <"$CACHE_VERSION_NOTE"; fi
    fact since "$(stat -c %Y "$HOME/repository")"
    fact now "$(date +%s)"
    report_failure
  fi
}

# A timeout on a shared filesystem does not mean that the repository is gone.
check_repository() {
  within 5 test -f "$folder/config"
  case $? in
    0) reserve_of "$folder" >/dev/null || fact no_reserve yes ;;
    1) fact gone yes ;;
  esac
}

# The host keeps its passphrase until the declared one opens the repository: no other copy of the old one may exist.
apply_backup() {
  use_borg
  set -eu
  mkdir -p "$HOME"
  chmod 0700 "$HOME"
  printf '%s' "$passphrase" | put 0600 "$work/.passphrase"
  export BORG_PASSCOMMAND="cat $work/.passphrase"
  if output=$(borg init --encryption repokey-blake2 --make-parent-dirs "$repository" 2>&1); then
    # These notes are about another repository.
    rm -rf "$HOME/done" "$STATE_NOTE" "$PROBLEMS_FOLDER"
    # Without this, `status` would take the host for a new one, whose first backup is not due yet.
    [ ! -f "$HOME/repository" ] || : >"$HOME/repository-replaced"
  else
    case $output in
      *"already exists"*) ;;
      *"Permission denied"* | *"Repository path not allowed"*)
        printf '%s\n%s\n' "the server refuses this host's key; make this its line in the authorized_keys there:" "$(print_key_line)" >&2
        exit 1 ;;
      *) fail_with_output ;;
    esac
  fi
  progress "opening the repository; a running backup gets $LOCK_WAIT_SECONDS s to finish"
  if ! try_passphrase; then
    case $output in *"is incorrect"*) [ -f "$PASSPHRASE_FILE" ] ;; *) false ;; esac || fail_with_output
    output=$(change_passphrase 2>&1) || fail_with_output
  fi
  put 0600 "$PASSPHRASE_FILE" <"$work/.passphrase"
  printf '%s' "$repository" | put 0600 "$HOME/repository"
}

print_key_line() {
  [ ! -f "$SSH_KEY" ] || printf '%s\n' "${restriction:+$restriction }$(ssh-keygen -y -f "$SSH_KEY")"
}

# Sets `$output`. A reinstalled host must get its passphrase even if the disk takes no lock any more.
try_passphrase() {
  output=$(borg list --lock-wait "$LOCK_WAIT_SECONDS" --last 1 "$repository" 2>&1 >/dev/null) && return
  case $output in
    *"No space left on device"* | *"Read-only file system"*) output=$(borg list --bypass-lock --last 1 "$repository" 2>&1 >/dev/null) ;;
    *) false ;;
  esac
}

# Borg asks for the old passphrase and twice for the new one, if its environment has none.
change_passphrase() {
  { cat "$PASSPHRASE_FILE"; printf '\n%s\n%s\n' "$passphrase" "$passphrase"; } |
    BORG_DISPLAY_PASSPHRASE=no env -u BORG_PASSCOMMAND setsid -w \
      borg key change-passphrase --lock-wait "$LOCK_WAIT_SECONDS" "$repository"
}

# Explains Borg's `$output`, and exits.
fail_with_output() {
  case $output in
    *"is incorrect"* | *"maximum password retries"*)
      echo "$repository was encrypted with another passphrase; set backupPassphrase to that one" ;;
    *"acquire the lock"*"(timeout)"*)
      echo "$repository is locked by a backup, check or copy, and keeps its passphrase; run \`npx croft up\` again when that has ended. If none is running, see docs/recovery/repositories.md#a-stale-lock" ;;
    *) explain_borg "$output" ;;
  esac >&2
  exit 1
}

# Under Borg's lock, since a running backup writes its cache back when it ends. An interrupted one has left a copy, which
# Borg puts back and therefore expects to exist.
discard_files_cache() {
  use_borg
  set -eu
  [ "$(cat "$CACHE_VERSION_NOTE" 2>/dev/null || echo 0)" != "$cache_version" ] || return 0
  if ls "$HOME"/.cache/borg/*/files* >/dev/null 2>&1; then
    progress "discarding Borg's files cache"
    borg with-lock --lock-wait "$LONGEST_BACKUP" "$repository" sh -ec '
      rm -f "$HOME"/.cache/borg/*/files*
      truncate --no-create --size 0 "$HOME"/.cache/borg/*/txn.active/files*'
  fi
  printf '%s' "$cache_version" | put 0600 "$CACHE_VERSION_NOTE"
}
