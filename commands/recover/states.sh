# Reads the backups of the state without an inventory, on a machine or on the workstation. It leaves nothing behind.

. ../../components/data/backups/live/bucket.sh
. ../../components/data/backups/live/server.sh
. ../../components/data/backups/live/state.sh

require_binary() {
  command -v "$1" >/dev/null || { echo "$1 is missing on this workstation; install it, on Debian with \`apt install $2\`" >&2; exit 1; }
}

open_backups() {
  require_binary borg borgbackup
  work=$(mktemp -d /dev/shm/croft-recover.XXXXXX 2>/dev/null || mktemp -d) || exit
  trap 'rm -rf "$work"' EXIT
  trap 'exit 143' INT TERM HUP
  cd "$work" || exit
  printf '%s' "$passphrase" >passphrase
  unset BORG_PASSPHRASE
  export BORG_PASSCOMMAND="cat $work/passphrase" TZ=UTC
}

# A host that has died during its backup may have left its lock, and a full or read-only disk takes none.
read_despite_lock() {
  lock_options='--lock-wait 5'
  read_borg "$@" 2>"$work/errors" && return
  grep -qE ' is (locked by|full;|read-only;)' "$work/errors" || { cat "$work/errors" >&2; return 1; }
  lock_options=--bypass-lock
  read_borg "$@"
}

list_repository() {
  open_backups
  read_despite_lock list --json "$repository"
}

export_state() {
  open_backups
  print_state read_despite_lock
}

open_bucket() {
  require_binary rclone rclone
  open_backups
  # With this setting of AWS's own tools, rclone 1.60 fails with "unsupported transport". It uses the system's CAs.
  unset AWS_CA_BUNDLE
  printf '%s' "$config_with_keys" >rclone.conf
  rclone_config=$work/rclone.conf keys_advice="run this again with the right ones"
}

list_bucket_states() {
  open_bucket
  ask_bucket lsf --files-only "copy:$STATES_FOLDER"
}

export_bucket_state() {
  open_bucket
  ask_bucket copyto "copy:$STATES_FOLDER/$archive.tar" state.tar && unpack_copied_state && print_state read_despite_lock
}
