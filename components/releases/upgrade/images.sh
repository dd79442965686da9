. ../../kubernetes/live/node/node.sh

# Pulls $image as the kubelet would, unless the node has it.
pull_image() {
  on_node
  set -- crictl --config /dev/null --runtime-endpoint unix:///run/containerd/containerd.sock --timeout 30s
  if "$@" inspecti --quiet "$image" >/dev/null 2>&1; then return; fi
  progress "Pulling ${image%@*} on $node."
  output=$(CRICTL_AUTH=$secret_login "$@" pull "$image" 2>&1) && return
  printf '%s\n' "$output" | sed -n '$ { s/.* msg="\(.*\)"$/\1/; s/\\"/"/g; s/.*failed to pull and unpack image "[^"]*": //; p; }' >&2
  exit 1
}
