. ../../live/folders.sh

# A folder that exists is left alone, even without `data`: a move has taken those elsewhere.
create_volumes() {
  set -eu
  for claim in $claims; do
    folder=$LOCAL_DIRECTORY/$claim new=$LOCAL_DIRECTORY/${claim%/*}/.new
    [ ! -e "$folder" ] || continue
    make_folder "$new"
    # The containers may run as any user.
    [ -d "$new/data" ] || mkdir -m 0777 "$new/data"
    mv -T "$new" "$folder"
  done
}

erase_volumes() {
  set -eu
  for claim in $claims; do rm -rf "${LOCAL_DIRECTORY:?}/$claim"; done
}
