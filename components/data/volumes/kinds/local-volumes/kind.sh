. ../../live/folders.sh

# A folder that exists is left alone, even without `data`: a move has taken those elsewhere, unless $abandoned lists it.
create_volumes() {
  set -eu
  for claim in $claims; do
    folder=$directory/$claim new=$directory/${claim%/*}/.new
    if [ ! -e "$folder" ]; then
      make_folder "$new"
      # The containers may run as any user.
      [ -d "$new/data" ] || mkdir -m 0777 "$new/data"
      mv -T "$new" "$folder"
    elif [ ! -e "$folder/data" ]; then
      case " $abandoned " in *" $claim "*) remove_disk_link "$folder/data" && mkdir -m 0777 "$folder/data" ;; esac
    fi
  done
}

erase_volumes() {
  set -eu
  for claim in $claims; do
    rm -rf "${LOCAL_DIRECTORY:?}/$claim"
    [ ! -f "$DISKS_FILE" ] || while read -r disk; do rm -rf "${disk:?}/$DISK_DIRECTORY/$claim"; done <"$DISKS_FILE"
  done
}
