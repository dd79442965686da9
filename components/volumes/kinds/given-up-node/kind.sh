. ../../../kubernetes/live/node/node.sh

read_node_object() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] || exit 1
  object=$(bounded get node "$node" --ignore-not-found -o json) || exit 1
  fact node "$object"
}

taint_node() {
  on_node
  use_admin_kubeconfig
  # A node that has left the cluster needs no taint.
  [ -z "$(kubectl get node "$node" --ignore-not-found -o name)" ] ||
    kubectl taint --overwrite node "$node" "$key=nodeshutdown:NoExecute" >/dev/null
}

untaint_node() {
  on_node
  use_admin_kubeconfig
  # It may be gone already: the node has left, or it has its declared taints again.
  case " $(kubectl get node "$node" --ignore-not-found -o 'jsonpath={.spec.taints[*].key}') " in
    *" $key "*) kubectl taint node "$node" "$key:NoExecute-" >/dev/null ;;
  esac
}
