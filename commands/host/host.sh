. ../../components/volumes/live/folders.sh

# Prints "file", "files", "empty" or nothing, for $folder.
describe_folder() {
  if [ ! -d "$folder" ]; then [ ! -e "$folder" ] || echo file
  elif [ -z "$(find "$folder/" ! -type d -print -quit)" ]; then echo empty
  else echo files
  fi
}

# Prints the filesystem on which $folder would be, and its free MiB.
measure_room() {
  while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
  echo "$(stat -Lc %d "$folder") $(free_mebibytes "$folder")"
}

# Gives each of $folders, the `data` of claims, an empty folder if nothing was restored. No mark is needed, since no claim has moved.
complete_claims() {
  set -eu
  for data in $folders; do
    make_folder "${data%/*}"
    [ -e "$data" ] || mkdir -m 0777 "$data"
    rm -f "${data%/*}/restored"
  done
}

cri() { crictl --config /dev/null --runtime-endpoint unix:///run/containerd/containerd.sock "$@"; }

# A node that has outlived its cluster runs the old pods until it hears from the new one.
await_no_containers() {
  while running=$(cri ps --quiet --label "io.kubernetes.pod.namespace=$namespace") || exit; [ -n "$running" ]; do sleep 1; done
}

# Ends the machine's part in the site, also after a reboot. Its data stay.
retire_machine() {
  set -eu
  units=$(cd /etc/systemd/system && find . -maxdepth 1 -type f -name 'croft-*' ! -name '*@.*' ! -name '*firewall*' -printf '%f\n')
  retire() { for unit; do ! systemctl cat "$unit" >/dev/null 2>&1 || systemctl -q disable --now "$unit"; done; }
  retire kubelet.service
  if systemctl -q is-active containerd.service; then
    for container in $(cri ps --quiet); do cri stop --timeout 30 "$container" >/dev/null 2>&1 & done
    wait
    [ -z "$(cri ps --quiet)" ] || { echo "a container does not stop; reboot this machine" >&2; exit 1; }
  fi
  retire $units $MESH_UNITS
}
