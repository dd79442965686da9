# Finds what running containers have written where no volume keeps it. It reads the OCI bundles of containerd.

. ../../../provider/waiting.sh

bundles=/run/containerd/io.containerd.runtime.v2.task/k8s.io

# Prints "MOUNT_PATH<tab>SOURCE" for each writable bind mount of $bundle.
writable_mounts() {
  grep -so '"destination":"[^"]*","type":"bind","source":"[^"]*","options":\[[^]]*"rw"' "$bundle/config.json" |
    awk -F '"' '{ print $4 "\t" $12 }'
}

annotation() { grep -so "\"io.kubernetes.cri.$1\":\"[^\"]*" "$bundle/config.json" | cut -d '"' -f 4; }

# Prints the bundle of each container of this node that has the name $container in $namespace.
bundles_of_container() {
  grep -lsF "\"io.kubernetes.cri.container-name\":\"$container\"" "$bundles"/*/config.json | while read -r configuration; do
    bundle=${configuration%/*}
    [ "$(annotation sandbox-namespace)" != "$namespace" ] || echo "$bundle"
  done
}

# Prints the folder of this node to which $bundle writes at $mount_path: in the innermost mount around it, or else in its writable layer.
written_at() {
  {
    printf '\t%s\n' "$(grep -F " $bundle/rootfs " /proc/self/mountinfo | sed -n 's/.*upperdir=\([^,]*\).*/\1/p')"
    writable_mounts
  } | wanted=$mount_path awk -F '\t' '
    { sub("/$", "", $1) }
    index(ENVIRON["wanted"] "/", $1 "/") == 1 && length($1) >= length(place) { place = $1; source = $2 }
    END { print source "\t" substr(ENVIRON["wanted"], length(place) + 1) }'
}

# Prints the folder to copy if a new volume at $mount_path would hide files of $container.
find_hidden() {
  bundles_of_container | while read -r bundle; do
    written_at | while IFS=$(printf '\t') read -r source rest; do
      # A link of the container's would lead to files of the node.
      folder=$(realpath "$source")$rest
      [ "$(realpath -eq "$folder")" = "$folder" ] || continue
      case $source in
        # containerd has filled a VOLUME with the image's files before it created the bundle.
        */io.containerd.grpc.v1.cri/containers/*) set -- -cnewer "$bundle/config.json" ;;
        *) set -- ;;
      esac
      [ -n "$(find "$folder" -type f -size +0 "$@" -print -quit)" ] || continue
      # The application may need the image's files beside its own.
      case $source in */snapshots/*) echo "$bundle/rootfs$rest" ;; *) echo "$folder" ;; esac
    done
  done | head -n 1
}

# Prints something if $folder is or has a file. It fails if that cannot be told.
find_files() { within 30 print_first_file; }

print_first_file() { [ ! -e "$folder" ] || find -H "$folder" -name .croft-restore -prune -o -type f -print -quit; }
