# The folders of volumes, DIRECTORY/NAMESPACE/NAME, on the shared filesystem or on a node's disk.

. ../../../provider/waiting.sh

list_folders() {
  cd "$directory" || return
  # They may be patterns.
  for claim in $claims; do
    [ -d "$claim" ] || continue
    if [ ! -d "$claim/data" ]; then content=none
    elif [ -z "$(find "$claim/data/" ! -type d -print -quit 2>&1)" ]; then content=empty
    else content=files
    fi
    if [ -e "$claim/restored" ]; then echo "$claim $content restored"; else echo "$claim $content"; fi
  done
}

# Fact `folders`: "NAMESPACE/NAME CONTENT [restored]" for those of $claims that $directory has. No fact if that is unavailable.
read_folders() {
  listed=$(within 30 list_folders) || return 0
  fact folders "$listed"
}

# Creates the folder $1 of a volume, without its `data`. Other users of the host cannot get past it.
make_folder() { (umask 022 && mkdir -p "$1") && chmod 0700 "$1"; }

# An NFS client caches a name for up to a minute, and would give a pod the previous `data`. Listing its parent refreshes it.
refresh_folder() { within 20 ls "${folder%/*}" "$folder" >/dev/null; }

# Prints how many MiB can be written to the folder $1. On the kubelet's disk, pods are evicted long before it is full.
free_mebibytes() {
  reserved=0
  [ "$(stat -Lc %d "$1")" != "$(stat -Lc %d /var/lib/kubelet 2>/dev/null)" ] || reserved=$RESERVED_MEBIBYTES
  df -P -B 1048576 "$1" | awk -v reserved="$reserved" 'NR == 2 { print ($4 > reserved ? $4 - reserved : 0) }'
}

# Prints how many MiB a copy of the folder $1 needs. A file that is copied again exists twice for a moment.
copy_mebibytes() {
  { du -sk "$1/" | cut -f 1; find "$1/" -type f -printf '%k\n' | sort -n | tail -n 1; } 2>/dev/null |
    awk '{ sum += $1 } END { printf "%.0f\n", sum / 1024 + 1 }'
}

# `distrust_recent COPY TIME` has rsync compare the content of those files again that were written to around the time when the
# copy began, or later. A second write to a mapped page changes neither the time nor the size of a file.
distrust_recent() { find "$1/" -type f -newermt "@$(($2 - 600))" -exec touch -d @1 {} +; }
