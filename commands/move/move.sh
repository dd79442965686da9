# The steps of a move. $folder is that of a volume, with its `data`. The copy grows beside that as `incoming`, which no pod mounts.

. ../../components/data/volumes/live/folders.sh

check_host() {
  set -eu
  command -v rsync >/dev/null || { echo "rsync is missing; run \`npx croft up\` without the edit first" >&2; exit 1; }
  [ -z "$mount_point" ] || mountpoint -q "$mount_point/." || { echo "$mount_point is not mounted" >&2; exit 1; }
}

measure_source() {
  check_host
  fact needed "$(copy_mebibytes "$folder/data" ${fills_holes:+--apparent-size})"
}

# Fact `room`: MiB for the copy, with those that an earlier run has used.
measure_destination() {
  check_host
  held=$(du -sm "$folder/incoming" 2>/dev/null | cut -f 1)
  while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
  fact room $(($(free_mebibytes "$folder") + ${held:-0}))
}

begin_copy() {
  set -eu
  make_folder "$folder"
  [ -s "$folder/incoming.since" ] || date +%s >"$folder/incoming.since"
}

prepare_last_copy() {
  set -eu
  distrust_recent "$folder/incoming" "$(cat "$folder/incoming.since")"
}

# Fact `kept`: the new name of `data`, if there was one.
rename_data() {
  [ -d "$folder/data" ] || return 0
  kept=$folder/before-move-$(date +%Y-%m-%dT%H.%M.%S)
  mv -T --backup=numbered "$folder/data" "$kept"
  fact kept "$kept"
}

accept_copy() {
  set -eu
  sync -f "$folder/incoming"
  : >"$folder/moving"
  remove_disk_link "$folder/data"
  remove_barrier
  rmdir "$folder/data" 2>/dev/null || rename_data
  mv -T "$folder/incoming" "$folder/data"
  rm -f "$folder/incoming.since" "$folder/released"
  sync -f "$folder"
}

# The kubelet would create the missing folder of a claim, and start a pod of the old revision on it. A file there prevents that.
set_aside() {
  set -eu
  rename_data
  rm -f "$folder/restored" "$folder/moving"
  [ -z "$barrier" ] || : >"$folder/data"
  sync -f "$folder"
}

end_move() { rm -f "$folder/moving"; }

remove_barrier() { [ ! -f "$folder/data" ] || rm "$folder/data"; }
