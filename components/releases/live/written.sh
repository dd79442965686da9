# Finds what running containers have written where no volume keeps it.

. ./misplaced.sh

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

# Prints the folder to copy if a new volume at $mount_path would hide files of $container, unless $destination has files.
find_hidden() {
  [ -z "$destination" ] || [ -z "$(find "$destination/" ! -type d -print -quit 2>/dev/null)" ] || return 0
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

# Prints "NAMESPACE CONTAINER MIB FOLDER", separated by tabs, for each of $containers that has written at least 20 MiB. They are
# lines of "NAMESPACE CONTAINER".
find_unkept() {
  printf '%s\n' "$containers" | while read -r namespace container; do
    bundles_of_container | head -n 1 | while read -r bundle; do
      written_outside | while read -r kibibytes folder; do
        [ "$kibibytes" -lt 20480 ] || printf '%s\t%s\t%s\t%s\n' "$namespace" "$container" $((kibibytes / 1024)) "$folder"
      done
    done
  done
}
