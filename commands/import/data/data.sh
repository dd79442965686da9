# The two ends of a copy. Each calls its own folder $folder.

refuse() { echo "$*" >&2; exit 1; }

need_rsync() { command -v rsync >/dev/null || refuse "rsync is missing; run \`sudo apt install rsync\` there"; }

# If two connections print the same identity, they see the same folder of the same machine.
identity() { echo "$(cat /proc/sys/kernel/random/boot_id) $(stat -Lc %d:%i "$1")"; }

# Prints the source folder's identity and its size in KiB.
inspect_source() {
  need_rsync
  advice=
  [ "$(id -u)" = 0 ] || advice="; if only root may read it, log in as root or as a user with password-less sudo"
  [ ! -f "$folder" ] || refuse "$folder is a file; name a folder, or write its text into the container's \`files\`"
  cd "$folder" 2>/dev/null || refuse "there is no folder $folder$advice"
  if [ -n "$advice" ] && [ -n "$(find . ! -type l ! -readable -print -quit 2>/dev/null)" ]; then
    refuse "$(id -un) cannot read all of $folder$advice"
  fi
  [ -n "$(ls -A)" ] || refuse "$folder is empty, so a copy would only erase the volume; name the folder that has the data"
  identity . 2>/dev/null
  du -sk . 2>/dev/null | cut -f1
}

inspect_target() {
  need_rsync
  if [ -n "$mount_point" ] && ! mountpoint -q "$mount_point/."; then
    refuse "$mount_point is not mounted; run \`pulumi up\` first"
  fi
  fact identity "$(identity "$source" 2>/dev/null)"
  fact source "$(realpath -m "$source")"
  fact folder "$(realpath -m "$folder")"
  [ ! -d "$folder" ] || fact held "$(du -sk "$folder/" 2>/dev/null | cut -f1)"
  while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
  fact free "$(df -k --output=avail "$folder" | tail -n 1)"
  [ "$(stat -Lc %d "$folder")" != "$(stat -Lc %d /var/lib)" ] || fact system yes
}

send_files() { cd "$folder" && exec rsync --server --sender "$flags" --numeric-ids . ./; }

# Copies $source of this host, or without one what `send_files` sends to stdin. Reports go to stderr.
receive_files() {
  # Numeric user IDs belong to the image, whatever the hosts call them. A database can change a file twice in a second
  # without changing its size, so times are compared to the nanosecond.
  set -- "$@" --archive --hard-links --sparse --numeric-ids --modify-window=-1 --delete-before --no-human-readable
  exec 3<&0 4>&1 >&2
  # Replaces ssh: prints the command that the workstation must start on the old machine, then relays the bytes. rsync waits
  # for it, so it has to exit when the old machine's side does.
  relay='echo "$*" >&4; exec 5<&0; cat <&5 >&4 & exec cat <&3'
  [ -n "$source" ] || exec rsync "$@" --blocking-io --rsh "sh -c '$relay'" old:./ "$folder/"
  rsync "$@" "$source/" "$folder/" &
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
