# What a conversion does on hosts.

. ../../../kubernetes/live/node/node.sh

remove_pods() {
  on_node
  use_admin_kubeconfig
  kubectl -n "$namespace" delete pods -l "$selector" --ignore-not-found --timeout 120s >/dev/null
}

ask_server() {
  on_node
  use_admin_kubeconfig
  kubectl -n "$namespace" exec "deployment/$deployment" -c "$container" -- sh -c "$question"
}
