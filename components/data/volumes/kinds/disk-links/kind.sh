. ../../live/folders.sh

link_volume() {
  set -eu
  make_folder "${link%/*}"
  note_disk "$disk"
  [ -L "$link" ] || [ ! -e "$link" ] || rmdir "$link" 2>/dev/null ||
    { echo "$link has files, but the volume is to be on $disk; run \`npx croft move\`" >&2; exit 1; }
  ln -sfT "$target" "$link"
  sync -f "${link%/*}"
}
