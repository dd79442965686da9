# The owner's options of the kubelet, and the file modes of a hardened node.

. ./kubelet.sh

# `use_kubelet_options TEXT`
use_kubelet_options() {
  if [ -n "$1" ]; then printf '%s\n' "$1" | put 600 $KUBELET_OPTIONS_FILE; else rm -f $KUBELET_OPTIONS_FILE; fi
  restart_kubelet
}

# A kubelet answers its health check before it has set up its container manager, which rejects some options. systemd restarts it
# ten seconds after an exit, so none goes unnoticed here.
kubelet_stays_up() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    systemctl -q is-active kubelet.service || return 1
    sleep 1
  done
  await 30 "the kubelet" kubelet_healthy 2>/dev/null
}

# The kubelet ignores an unknown field in a drop-in, but kubeadm decodes strictly. Without a version, it would look one up online.
validate_kubelet_options() {
  scratch
  printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: %s\n---\n%s\n' \
    "$(kubeadm version -o short)" "$options" >"$tmp/options.yaml"
  reason=$(kubeadm config validate --config "$tmp/options.yaml" 2>&1 | sed -n 's/.*error unmarshaling configuration [^}]*}: //p')
  [ -n "$reason" ] || return 0
  echo "kubernetes.kubeletConfig is invalid, so no kubelet is changed: $reason. Correct it, and run \`npx croft up\` again." >&2
  return 1
}

# If a kubelet that was healthy does not run with `$options`, the former ones are restored. Its pods keep running.
configure_kubelet() {
  on_node
  [ -z "$options" ] || validate_kubelet_options
  former=$(cat $KUBELET_OPTIONS_FILE 2>/dev/null || :)
  await 15 "the kubelet" kubelet_healthy 2>/dev/null && was_healthy=yes || was_healthy=no
  progress "restarting the kubelet"
  use_kubelet_options "$options"
  if [ "$was_healthy" = no ] || kubelet_stays_up; then return 0; fi
  reason=$(last_log_lines kubelet.service | cut -c1-600)
  use_kubelet_options "$former"
  echo "the kubelet did not start with its new configuration, so the former one is restored, and no further node is changed." \
    "Correct kubernetes.kubeletConfig, and run \`npx croft up\` again. Its log says: $reason" >&2
  return 1
}

apply_strict_modes() {
  on_node
  chmod 600 $STRICT_FILES
}
