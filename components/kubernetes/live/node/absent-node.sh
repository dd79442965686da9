. ./node.sh

read_absent_node() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] || exit 1
  object=$(kubectl_with_timeout get node "$node" --ignore-not-found -o json) || exit 1
  fact node "$object"
}
