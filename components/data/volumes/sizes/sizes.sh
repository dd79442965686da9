# The sizes of volumes and of their leftovers. A timer records them, so that `status` need not walk large trees.

. ../../../kubernetes/live/node/node.sh

# `measure_folder SECONDS FOLDER` prints "BYTES<tab>ENTRIES WALKED", or fails. CephFS keeps the sums itself.
measure_folder() {
  timeout "$1" stat -f -c %T "$2" | grep -qE '^(ceph|fuse)' &&
    timeout "$1" python3 -Sc 'import os, sys; print(int(os.getxattr(sys.argv[1], "ceph.dir.rbytes")), 0, sep="\t")' "$2" && return
  # The last line is the total. du's exit code also counts files that have vanished meanwhile.
  timeout "$1" env -C "$2" du -axb . | awk -F '\t' '{ bytes = $1; name = $2 } END { if (name != ".") exit 1; print bytes "\t" NR }'
}

# Prints "BYTES<tab>FOLDER" for each folder on stdin whose size is recorded, or known within two seconds.
folder_sizes() {
  while IFS= read -r folder; do
    [ -n "$folder" ] || continue
    {
      recorded=$(wanted=$folder awk -F '\t' '$3 == ENVIRON["wanted"] { print $1, $2; exit }' "$SIZES_RECORD")
      entries=${recorded#* }
      { [ "${entries:-0}" -le "$LARGE_ENTRIES" ] && measured=$(measure_folder 2 "$folder"); } || measured=$recorded
      [ -z "$measured" ] || printf '%s\t%s\n' "${measured%%[!0-9]*}" "$folder"
    } </dev/null &
  done 2>/dev/null
}

# Prints what restores and moves have left in the folders that are its arguments.
leftovers_in() {
  for parent; do
    for left in "$parent"/before-restore-* "$parent"/before-move-* "$parent/restoring"; do
      # An application can write there, and a line break in a name would make it two paths.
      case ${left##*/} in *[!A-Za-z0-9.:~_-]*) continue ;; esac
      [ ! -d "$left" ] || printf '%s\n' "$left"
    done
  done
}

# The same for the `path` volumes in $paths, one per line.
leftovers_of_paths() {
  printf '%s\n' "$paths" | while IFS= read -r path; do [ -z "$path" ] || leftovers_in "$path/.croft-restore"; done
}

# Prints "NAMESPACE/NAME BYTES" for each claim, on a control plane. A claim's request cannot change, so its annotation comes first.
claim_sizes() (
  on_node
  own_server
  fields='{.metadata.namespace}/{.metadata.name} {.metadata.annotations.croft\.internal/size} {.spec.resources.requests.storage}'
  timeout 10 kubectl --server "https://$server" get pvc -A -o "jsonpath={range .items[*]}$fields{'\n'}{end}" | awk '{
    size = $2 ~ /^[0-9.]+[kKMGTPE]i?$/ ? $2 : $NF
    power = size ~ /m$/ ? -1 : match(size, /[kKMGTPE]i?$/) ? index("KMGTPE", toupper(substr(size, RSTART, 1))) : 0
    printf "%s %.0f\n", $1, size * (size ~ /i$/ ? 1024 : 1000) ^ power
  }'
)

# $shared is the directory of the shared volumes, or empty. $local_sizes has "NAMESPACE/NAME BYTES" for each local volume.
size_metrics() {
  echo "croft_volumes_measured_seconds $(date +%s)"
  [ -z "$shared" ] || used_metrics "$shared" shared
  used_metrics "$LOCAL_DIRECTORY" "local:$host"
  echo "$local_sizes" | declared_metrics "local:$host"
  [ -z "$control_plane" ] || for location in shared $chart_locations; do claim_sizes | declared_metrics "$location"; done
}

used_metrics() {
  awk -F '\t' -v directory="$1/" -v location="$2" '
    index($3, directory) == 1 && (name = substr($3, length(directory) + 1)) ~ "^[a-z0-9.-]+/[a-z0-9.-]+/data$" {
      sub("/data$", "", name)
      printf "croft_volume_used_bytes{volume=\"%s\",location=\"%s\"} %s\n", name, location, $1
    }' "$SIZES_RECORD"
}

declared_metrics() {
  awk -v location="$1" 'NF { printf "croft_volume_declared_bytes{volume=\"%s\",location=\"%s\"} %s\n", $1, location, $2 }'
}

# What the timer runs. The record has a line "BYTES<tab>ENTRIES WALKED<tab>FOLDER" for each folder.
record_sizes() {
  {
    for directory in $shared "$LOCAL_DIRECTORY"; do
      for data in "$directory"/*/*/data; do [ ! -d "$data" ] || printf '%s\n' "$data"; done
      leftovers_in "$directory"/*/*
    done
    leftovers_of_paths
  } | while IFS= read -r folder; do
    if measured=$(measure_folder 3600 "$folder" </dev/null); then printf '%s\t%s\n' "$measured" "$folder"; fi
  done >"$SIZES_RECORD.new"
  mv "$SIZES_RECORD.new" "$SIZES_RECORD"
  [ -d "${SIZES_METRIC%/*}" ] || return 0
  size_metrics >"$SIZES_METRIC.new"
  mv "$SIZES_METRIC.new" "$SIZES_METRIC"
}
