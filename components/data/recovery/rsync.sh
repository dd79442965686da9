# The two ends of a copy. Each calls its own folder $folder.

send_files() { cd "$folder" && exec rsync --server --sender "$flags" --numeric-ids . ./; }

# Copies $source of this host, or without one what `send_files` sends to stdin. Reports go to stderr.
receive_files() {
  set -- rsync "$@" $RSYNC_OPTIONS --no-human-readable
  # To find holes, rsync writes 1 KiB at a time, and ceph-fuse waits for the OSDs after each write.
  ! findmnt --types fuse.ceph-fuse --target "$folder" >/dev/null 2>&1 || set -- "$@" --no-sparse
  [ -z "$excluded" ] || set -- "$@" --exclude="$excluded"
  exec 3<&0 4>&1 >&2
  # Replaces ssh: prints the command that the workstation must start on the sending machine, then relays the bytes. rsync waits
  # for it, so it has to exit when the other side does.
  relay='echo "$*" >&4; exec 5<&0; cat <&5 >&4 & exec cat <&3'
  [ -n "$source" ] || exec "$@" --blocking-io --rsh "sh -c '$relay'" old:./ "$folder/"
  "$@" "$source/" "$folder/" &
  copier=$!
  # Kill the copy if the connection drops: it must not continue under a release that has been started again.
  { cat && kill "$copier"; } <&3 >/dev/null 2>&1 4>&- &
  trap 'kill $! 2>/dev/null' EXIT
  wait "$copier"
}

list_changes() { receive_files --dry-run --out-format='%i %l %n'; }

copy_changes() {
  umask 022
  mkdir -p "$folder" || exit
  # The mode that the provisioner would set. It adopts the folder if the claim is created later.
  [ -z "$claim" ] || chmod 0700 "${folder%/*}" || exit
  receive_files --info=progress2
}
