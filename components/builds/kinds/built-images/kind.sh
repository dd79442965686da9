. ../../live/builder.sh
. ../../../kubernetes/live/node/image-store.sh

# Fact `answers`: containerd does. Stdout: the references of the pinned images.
read_pinned() {
  use_store
  limit="--timeout 15s"
  list=$(store ls 2>/dev/null) || exit 0
  fact answers yes
  printf '%s\n' "$list" | remembered | kept | awk '$3 == "pinned" { print $1 }'
}

# Stores stdin as piece number `$piece` of the context's archive.
receive_piece() {
  on_builder
  if [ "$piece" = 0 ]; then
    make_folders
    rm -rf "${BUILDS:?}/work/$name"
    mkdir -p "$BUILDS/work/$name"
  fi
  cat >"$BUILDS/work/$name/piece.$(printf %05d "$piece")"
}

# Shows each step of the build, and at most one line a second of what it prints.
report_steps() {
  shown=0
  while IFS= read -r line; do
    read -r uptime _ </proc/uptime
    case $line in
      '' | '--> '[0-9a-f]*) continue ;;
      STEP* | \[*/*\]\ STEP* | '--> Using cache'*) ;;
      *) [ "${uptime%.*}" != "$shown" ] || continue ;;
    esac
    shown=${uptime%.*}
    progress "$(printf %.200s "$line")"
  done
}

# The registry that can write exists only during the push, in a network namespace that nothing else is in.
push_image() {
  writing_registry >registry.yml
  # shellcheck disable=SC2016
  with_cache unshare --net sh -ec '
    ip link set lo up
    docker-registry serve registry.yml &
    trap "kill $!" EXIT
    until ss -Hltn | grep -q .; do kill -0 $! && sleep 0.05 || exit 1; done
    buildah push --quiet --tls-verify=false "$1" "docker://$2"
  ' push "localhost/$name" "127.0.0.1:$REGISTRY_PORT/$name:$tag"
}

# `$options` are quoted arguments. Fact `failed`: the Dockerfile's steps did, with their last lines.
build_image() {
  on_builder
  take_turn
  cd "$BUILDS/work/$name"
  trap 'rm -rf context piece.*' EXIT
  mkdir -p context registries.d
  cat piece.* | tar -xz --no-same-owner --no-same-permissions --warning=no-timestamp -C context
  chmod -R u=rwX,go=rX context
  printf %s "$dockerfile" >Dockerfile
  printf %s "$registries" >registries.conf
  # The workstation has applied the context's rules.
  : >ignored
  # If memory runs out, the kernel kills the build, and not etcd or a database.
  echo 1000 >/proc/self/oom_score_adj
  # What a killed build has left.
  with_cache buildah rm --all >/dev/null
  rm -rf "${BUILDS:?}/cache/temporary/buildah"[0-9]* built
  eval "set -- $options"
  # In the OCI format, SHELL would be ignored. A network of the build's own would need CNI plugins and an address range.
  # Without --pull=true, Debian 13 would keep the base image that it has pulled first.
  {
    with_cache buildah --registries-conf "$PWD/registries.conf" --registries-conf-dir "$PWD/registries.d" build \
      --layers --pull=true --force-rm --format docker --network host --ignorefile ignored --file "$PWD/Dockerfile" \
      --tag "localhost/$name" "$@" context </dev/null 2>&1 && : >built
  } | tee build.log | report_steps
  if [ ! -e built ]; then
    tail -n 20 build.log | cut -c1-500 | factf failed
    exit 0
  fi
  progress "pushing $tag"
  push_image
}

# Lets garbage collection remove the images of `$repository`, except the one with `$tag`.
unpin_others() {
  use_store
  store ls 2>/dev/null | remembered | while read -r reference _ how; do
    case "$reference $how" in
      "$repository:$tag "*) ;;
      "$repository:"*" pinned") store label "$reference" io.cri-containerd.pinned= >/dev/null ;;
    esac
  done
}

pull_built() {
  set -eu
  use_store
  store pull --hosts-dir /etc/containerd/certs.d "$repository:$tag" >/dev/null
  store label "$repository:$tag" $pinned >/dev/null
  unpin_others
}
