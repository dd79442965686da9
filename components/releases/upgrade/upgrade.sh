# What the upgrade of $release does on hosts, besides its backup.

. ../../kubernetes/live/node/node.sh

get_path() {
  on_node
  use_admin_kubeconfig
  kubectl_with_timeout get --raw "$path"
}

# Creates or replaces the objects on stdin.
apply_objects() {
  on_node
  use_admin_kubeconfig
  kubectl apply --server-side --force-conflicts --validate=false -f - >/dev/null
}

remove_record() {
  on_node
  use_admin_kubeconfig
  kubectl -n "$namespace" delete configmap "$name" --ignore-not-found >/dev/null
}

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

# Prints the status of a GET of $url, or 000. The headers are those of the reverse proxy: many applications refuse another
# host name, or redirect to HTTPS, before they need their database. /dev/full ends the request at the first byte of the body.
ask_web_app() {
  curl -q -sN --globoff --noproxy '*' --max-time 10 -o /dev/full -w '%{http_code}' \
    -H "Host: $hostname" -H 'X-Forwarded-Proto: https' "$url" || :
}
