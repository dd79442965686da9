# The checks at the two ends of a copy. Each calls its own folder $folder.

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
    refuse "$mount_point is not mounted; run \`npx croft up\` first"
  fi
  fact identity "$(identity "$source" 2>/dev/null)"
  fact source "$(realpath -m "$source")"
  fact folder "$(realpath -m "$folder")"
  [ ! -d "$folder" ] || fact held "$(du -sk "$folder/" 2>/dev/null | cut -f1)"
  while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
  fact free "$(df -k --output=avail "$folder" | tail -n 1)"
  [ "$(stat -Lc %d "$folder")" != "$(stat -Lc %d /var/lib)" ] || fact system yes
}
