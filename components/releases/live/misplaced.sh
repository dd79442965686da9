# Finds containers on this node that keep their data beside an empty volume, and so lose them when their pod is replaced. It
# reads the OCI bundles of containerd, and needs no API.

bundles=/run/containerd/io.containerd.runtime.v2.task/k8s.io

# Prints "MOUNT_PATH<tab>SOURCE" for each writable bind mount of $bundle.
writable_mounts() {
  grep -so '"destination":"[^"]*","type":"bind","source":"[^"]*","options":\[[^]]*"rw"' "$bundle/config.json" |
    awk -F '"' '{ print $4 "\t" $12 }'
}

annotation() { grep -so "\"io.kubernetes.cri.$1\":\"[^\"]*" "$bundle/config.json" | cut -d '"' -f 4; }

# Prints the mount path of a volume of $bundle that has no file. Volumes are the mounts at or below one of $folders.
empty_volume() {
  writable_mounts | grep -F -e "$folders" | while IFS=$(printf '\t') read -r place source; do
    printf '%s\n' "$folders" | while IFS= read -r folder; do
      case $source/ in "$folder"/*) ;; *) continue ;; esac
      files=$(find "$source" ! -type d -print -quit) && [ -z "$files" ] && printf '%s\n' "$place"
    done
  done | head -n 1
}

# Prints "KIB<tab>FOLDER" for what $bundle has outside its volumes: the total, and the deepest folder with three quarters of it.
# A VOLUME of the image is a folder of containerd's that goes with the container too, and is not in the writable layer.
written_outside() {
  {
    printf '/\t%s\n' "$(grep -F " $bundle/rootfs " /proc/self/mountinfo | sed -n 's/.*upperdir=\([^,]*\).*/\1/p')"
    writable_mounts | grep -F /io.containerd.grpc.v1.cri/containers/
  } | while IFS=$(printf '\t') read -r place source; do
    [ -d "$source" ] || continue
    printf 'top\t%s\n' "${place%/}"
    env -C "$source" du -k --exclude=./tmp --exclude=./run --exclude=./var/tmp --exclude=./var/cache --exclude=./var/log .
  done | awk -F '\t' '
    $1 == "top" { top = $2; next }
    { folder = top substr($2, 2); size[folder] += $1; if ($2 == ".") total += $1 }
    END {
      for (folder in size) if (size[folder] >= 0.75 * total && length(folder) > length(most)) most = folder
      printf "%.0f\t%s\n", total, most == "" ? "/" : most
    }'
}

# Prints "NAMESPACE POD CONTAINER EMPTY_MOUNT_PATH MIB FOLDER", separated by tabs, for each container that has written at least
# 20 MiB outside its volumes.
find_misplaced() {
  grep -lsF -e "$folders" "$bundles"/*/config.json | while read -r configuration; do
    bundle=${configuration%/*}
    empty=$(empty_volume)
    [ -n "$empty" ] || continue
    written_outside | while read -r kibibytes folder; do
      [ "$kibibytes" -lt 20480 ] || printf '%s\t%s\t%s\t%s\t%s\t%s\n' "$(annotation sandbox-namespace)" \
        "$(annotation sandbox-name)" "$(annotation container-name)" "$empty" $((kibibytes / 1024)) "$folder"
    done
  done
}
