. ../../../../kubernetes/live/node/node.sh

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
  # It may be gone already: the node has left, has its declared taints again, or has that of a fence instead.
  case " $(kubectl get node "$node" --ignore-not-found -o 'jsonpath={range .spec.taints[*]}{.key}={.value} {end}') " in
    *" $key=nodeshutdown "*) kubectl taint node "$node" "$key:NoExecute-" >/dev/null ;;
  esac
}
