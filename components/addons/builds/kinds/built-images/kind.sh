. ../../live/builder.sh
. ../../live/buildkit.sh
. ../../../../kubernetes/live/node/image-store.sh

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
      '' | time=* | '#'*' [internal] '* | '#'*' DONE '* | '#'*' ...') continue ;;
    esac
    case ${line#'#'* } in
      \[* | CACHED) ;;
      *) [ "${uptime%.*}" != "$shown" ] || continue ;;
    esac
    shown=${uptime%.*}
    progress "$(printf %.200s "$line")"
  done
}

# Pushes the OCI layout in `image`. The registry that can write exists only during the push, in a network namespace that nothing
# else is in. BuildKit cannot push there, since it needs the host's network. See the OCI Distribution Specification, "Push".
push_image() {
  writing_registry >registry.yml
  manifest=$(sed -n 's/.*"digest": *"sha256:\([0-9a-f]*\)".*/\1/p' image/index.json)
  mv "image/blobs/sha256/${manifest:?}" image/manifest
  # shellcheck disable=SC2016
  unshare --net sh -ec '
    ip link set lo up
    docker-registry serve registry.yml >registry.log 2>&1 &
    trap "[ \$? = 0 ] || tail -n 1 registry.log >&2; kill $!" EXIT
    until ss -Hltn | grep -q .; do kill -0 $! && sleep 0.05 || exit 1; done
    request() { curl --disable --fail --silent --show-error --noproxy "*" --output /dev/null "$@"; }
    for blob in image/blobs/sha256/*; do
      digest=sha256:${blob##*/}
      if request --head "$1/blobs/$digest" 2>/dev/null; then continue; fi
      upload=$(request --request POST --write-out "%header{location}" "$1/blobs/uploads/")
      request --upload-file "$blob" "$upload&digest=$digest"
    done
    request --upload-file image/manifest --header "Content-Type: application/vnd.oci.image.manifest.v1+json" "$1/manifests/$2"
  ' push "http://127.0.0.1:$REGISTRY_PORT/v2/$name" "$tag"
}

# Prints "NAME=ADDRESS,..." for the host's /etc/hosts, which BuildKit does not give to steps by itself.
host_names() {
  getent -s files hosts | awk '$1 !~ /^127\./ { for (i = 2; i <= NF; i++) print $i "=" $1 }' |
    grep -Ex '[[:alnum:]._-]+=[[:xdigit:].:]+' | paste -sd , -
}

# Between lines of dashes, BuildKit repeats some output and quotes the Dockerfile. A long instruction would displace the cause.
last_build_lines() {
  awk '/^------+$/ { quoting = !quoting; next } !quoting && NF && !/^time=.* level=warning /' build.log | tail -n 20 | cut -c1-500
}

# `$options` are quoted arguments. Fact `failed`: the Dockerfile's steps did, with their last lines.
build_image() {
  on_builder
  acquire_build_lock
  cd "$BUILDS/work/$name"
  trap 'rm -rf context image piece.*' EXIT
  rm -rf built image
  mkdir -p context recipe
  cat piece.* | tar -xz --no-same-owner --no-same-permissions --warning=no-timestamp -C context
  chmod -R u=rwX,go=rX context
  printf %s "$dockerfile" >recipe/Dockerfile
  # An empty file would not take the place of the context's own.
  echo "# The workstation has applied the rules." >recipe/Dockerfile.dockerignore
  # If memory runs out, the kernel kills the build, and not etcd or a database.
  echo 1000 >/proc/self/oom_score_adj
  eval "set -- $options"
  # Without the network mode, BuildKit would replace a resolver on the loopback interface with a public one.
  {
    with_buildkit "$registries" build --progress plain --frontend dockerfile.v0 --local dockerfile=recipe \
      --local context=context --opt image-resolve-mode=pull \
      --allow network.host --opt force-network-mode=host --opt "add-hosts=$(host_names)" \
      --output type=oci,tar=false,dest=image "$@" </dev/null 2>&1 && : >built
  } | tee build.log | report_steps
  if [ ! -e built ]; then
    last_build_lines | factf failed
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
