on_builder() {
  set -eu
  export PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
  repositories=$REGISTRY/docker/registry/v2/repositories
}

# Contexts and layers hold the owner's source code. The registry that serves the nodes can read its data, but not write them.
make_folders() {
  install -d -m 755 "$BUILDS"
  install -d -m 700 "$BUILDS/work" "$BUILDS/cache" "$BUILDS/history"
  install -d -m 750 -g docker-registry "$REGISTRY"
}

# One build at a time suits a small host, and garbage collection would remove the layers of a push that is under way.
acquire_build_lock() {
  exec 9<"$BUILDS/cache"
  flock -n 9 || { progress "waiting for another build on this host" && flock 9; }
}

# `tags_of NAME`: the tags of a repository, the newest first.
tags_of() {
  for link in "$repositories/$1"/_manifests/tags/*/current/link; do
    if [ -s "$link" ]; then stat -c '%.9Y %n' "$link"; fi
  done | sort -rn | awk -F / '{ print $(NF - 2) }'
}

read_tags() {
  on_builder
  tags_of "$name"
}

# Prints the configuration of a registry that can write.
writing_registry() {
  cat <<END
version: 0.1
log: { level: error, accesslog: { disabled: true } }
storage: { filesystem: { rootdirectory: $REGISTRY } }
http: { addr: "127.0.0.1:$REGISTRY_PORT" }
END
}
