# The folders of volumes, DIRECTORY/NAMESPACE/NAME, on the shared filesystem or on a node's disk.

. ../../../../provider/waiting.sh

# Prints the disk that the `data` $1 leads to, if that is one of Croft's own links.
linked_disk() { [ ! -L "$1" ] || readlink "$1" | sed -n "s,/$DISK_DIRECTORY/[^/]*/[^/]*/data\$,,p"; }

remove_disk_link() { [ -z "$(linked_disk "$1")" ] || rm "$1"; }

# Whether $directory belongs at the top of a filesystem that is mounted, answers, and does not have it.
lacks_directory() {
  mountpoint -q "${directory%/*}" && entries=$(ls "${directory%/*}") && ! echo "$entries" | grep -qxF "${directory##*/}"
}

list_folders() {
  cd "$directory" || { lacks_directory; return; }
  # They may be patterns.
  for claim in $claims; do
    [ -d "$claim" ] || continue
    link=$(linked_disk "$claim/data")
    if [ ! -d "$claim/data" ] || [ -n "$link" ]; then content=none
    elif [ -z "$(find "$claim/data/" ! -type d -print -quit 2>&1)" ]; then content=empty
    else content=files
    fi
    marks=
    for mark in restored moving; do [ ! -e "$claim/$mark" ] || marks="$marks $mark"; done
    echo "$claim $content$marks${link:+ $link}"
  done
}

# Fact `folders`: "NAMESPACE/NAME CONTENT [MARK...] [LINKED_DISK]" for those of $claims that $directory has. No fact if the directory
# is missing and may yet be mounted, and fact `hanging` instead if it does not answer.
read_folders() {
  listed=$(within "$LIST_SECONDS" list_folders)
  case $? in
    0) fact "folders${1:-}" "$listed" ;;
    124) fact hanging "$directory" ;;
  esac
}

# The same for all local volumes in $directory, with a fact `folders:DISK` for each disk.
read_local_folders() {
  claims='*/*'
  read_folders
  [ ! -f "$DISKS_FILE" ] || while read -r disk; do
    directory=$disk/$DISK_DIRECTORY
    read_folders ":$disk"
  done <"$DISKS_FILE"
}

# Creates the folder $1 of a volume, without its `data`. Other users of the host cannot get past it.
make_folder() {
  (umask 022 && mkdir -p "$1") && chmod 0700 "$1" || return
  case $1 in */"$DISK_DIRECTORY"/*/*) note_disk "${1%/"$DISK_DIRECTORY"/*/*}" ;; esac
}

note_disk() { grep -qsxF "$1" "$DISKS_FILE" || (umask 022 && mkdir -p "$LOCAL_DIRECTORY" && echo "$1" >>"$DISKS_FILE"); }

# An NFS client caches a name for up to a minute, and would give a pod the previous `data`. Listing its parent refreshes it.
refresh_folder() { within 20 ls "${folder%/*}" "$folder" >/dev/null; }

# Prints how many MiB can be written to the folder $1. On the kubelet's disk, pods are evicted long before it is full.
free_mebibytes() {
  reserved=0
  [ "$(stat -Lc %d "$1")" != "$(stat -Lc %d /var/lib/kubelet 2>/dev/null)" ] || reserved=$RESERVED_MEBIBYTES
  df -P -B 1048576 "$1" | awk -v reserved="$reserved" 'NR == 2 { print ($4 > reserved ? $4 - reserved : 0) }'
}

# Prints how many MiB a copy of the folder $1 needs. A file that is copied again exists twice for a moment.
# $2 may be an option of du.
copy_mebibytes() {
  { du -sk ${2-} "$1/"; find "$1/" -type f -exec du -0k ${2-} {} + | cut -zf 1 | tr '\0' '\n' | sort -n | tail -n 1; } 2>/dev/null |
    awk '{ sum += $1 } END { printf "%.0f\n", sum / 1024 + 1 }'
}

# `distrust_recent COPY TIME` has rsync compare the content of those files again that were written to around the time when the
# copy began, or later. A second write to a mapped page changes neither the time nor the size of a file.
distrust_recent() { find "$1/" -name .croft-restore -prune -o -type f -newermt "@$(($2 - 600))" -exec touch -d @1 {} +; }
