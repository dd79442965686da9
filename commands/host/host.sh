# Most of these work on $folder. It is the `data` of a claim unless $claim is empty.

. ../../components/addons/builds/live/builder.sh
. ../../components/data/volumes/live/folders.sh
. ../../components/data/volumes/sizes/sizes.sh
. ../../components/kubernetes/live/pods/containers.sh

# Prints the folder that gets Croft's marks and what it sets aside. That of a `path` is inside, since its parent may be on another disk.
notes_folder() { if [ -n "$claim" ]; then echo "${folder%/*}"; else echo "$folder/$NOTES"; fi; }

has_files() { [ -n "$(find "$folder/" -ignore_readdir_race -name "$NOTES" -prune -o ! -type d -print -quit)" ]; }

# Facts `content`, which is a `Content` of choose-sources.ts; `filesystem`, the mount point that it is or would be on; and `leftovers`.
describe_folder() {
  if [ -e "$(notes_folder)/unfinished" ]; then fact content unfinished
  elif [ ! -e "$folder" ]; then fact content missing
  elif [ ! -d "$folder" ]; then fact content file
  elif has_files; then fact content files
  else fact content empty
  fi
  fact leftovers "$(leftovers_in "$(notes_folder)" | grep -v '/restoring$')"
  while [ ! -e "$folder" ]; do folder=$(dirname "$folder"); done
  fact filesystem "$(findmnt --noheadings --first-only --output TARGET --target "$folder")"
}

make_notes_folder() {
  notes=$(notes_folder)
  [ ! -L "$notes" ] || rm "$notes"
  (umask 022 && mkdir -p "$notes")
  chmod 0700 "$notes"
  case $folder in */"$DISK_DIRECTORY"/*) note_disk "${folder%/"$DISK_DIRECTORY"/*}" ;; esac
}

# Leaves $folder without files. Prints where they are now, if it had any.
set_aside() {
  set -eu
  kept=before-move-$(date +%Y-%m-%dT%H.%M.%S)
  if [ -e "$folder" ] && [ ! -d "$folder" ]; then
    mv -T "$folder" "$folder.$kept"
    echo "$folder.$kept"
  elif [ -d "$folder" ] && has_files; then
    make_notes_folder
    mkdir "$notes/$kept"
    # The entries, since the folder may be a mount point.
    find "$folder/" -mindepth 1 -maxdepth 1 ! -name "$NOTES" -exec mv -t "$notes/$kept" {} +
    echo "$notes/$kept"
  fi
  mark_finished
}

# $origin says what it is being filled from.
mark_unfinished() {
  set -eu
  make_notes_folder
  rm -f "$notes/unfinished"
  echo "$origin" >"$notes/unfinished"
  sync -f "$notes"
}

mark_finished() {
  notes=$(notes_folder)
  [ -e "$notes/unfinished" ] || return 0
  sync -f "$notes" && rm "$notes/unfinished" || return
  [ -n "$claim" ] || rmdir --ignore-fail-on-non-empty "$notes"
}

# Moves what a restore has unpacked as $name, beside the mark, into $folder.
take_unpacked() {
  set -eu
  unpacked=$(notes_folder)/unpacked/$name
  # Unlike mv, it can be repeated after an interruption.
  cp -alf "$unpacked/." "$folder/"
  rm -r "${unpacked%/*}"
}

# The copy deletes what its source lacks, so it continues only on what an earlier run has copied from the same source.
begin_copy() {
  set -eu
  grep -qsxF "$origin" "$(notes_folder)/unfinished" || set_aside
  mark_unfinished
}

# Prints the filesystem on which $folder would be, its free MiB, and those that an unfinished copy takes already.
measure_room() {
  held=0
  ! grep -qsxF "$origin" "$(notes_folder)/unfinished" || held=$(du -sm --exclude="$NOTES" "$folder/" | cut -f 1)
  while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
  echo "$(stat -Lc %d "$folder") $(free_mebibytes "$folder") ${held:-0}"
}

# Gives each of $folders, the `data` of claims, an empty folder if nothing was restored. By their mark, `pulumi up` accepts those in
# $moved, which the state has on another disk.
complete_claims() {
  set -eu
  for data in $folders; do
    make_folder "${data%/*}"
    [ -e "$data" ] || mkdir -m 0777 "$data"
    case " $moved " in
      *" $data "*) : >"${data%/*}/restored" ;;
      *) rm -f "${data%/*}/restored" ;;
    esac
  done
}

# The registry's group has another number on each machine.
adopt_builds() { on_builder && make_folders; }

# A node that has outlived its cluster runs the old pods until it hears from the new one.
await_no_containers() {
  while running=$(cri ps --quiet --label "io.kubernetes.pod.namespace=$namespace") || exit; [ -n "$running" ]; do sleep 1; done
}

site_units() { (cd /etc/systemd/system && find . -maxdepth 1 -type f -name 'croft-*' ! -name '*@.*' ! -name '*firewall*' -printf '%f\n'); }

# The target that starts the daemons of Ceph at boot.
ceph_targets() { find /etc/systemd/system -maxdepth 1 -name 'ceph-*-*.target' -printf '%f\n'; }

# Ends the machine's part in the site, also after a reboot. Its data stay.
retire_machine() {
  set -eu
  units=$(site_units && ceph_targets)
  retire() { for unit; do ! systemctl cat "$unit" >/dev/null 2>&1 || systemctl -q disable --now "$unit"; done; }
  retire kubelet.service
  if systemctl -q is-active containerd.service; then
    for container in $(cri ps --quiet); do cri_stop 30 "$container" >/dev/null 2>&1 & done
    wait
    [ -z "$(cri ps --quiet)" ] || { echo "a container does not stop; reboot this machine" >&2; exit 1; }
  fi
  retire $units
  # Waits for the daemons, which tell the monitors through the mesh that they stop.
  systemctl stop 'ceph-*@*.service'
  retire $MESH_UNITS
}

# Undoes that, for the mesh in $mesh_units. Units without an [Install] section are started by the others.
revive_machine() {
  set -eu
  for unit in $mesh_units $(ceph_targets) $(site_units) kubelet.service; do
    [ "$(systemctl is-enabled "$unit" 2>/dev/null)" != disabled ] || systemctl -q enable --now "$unit"
  done
}
