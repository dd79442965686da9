# Draining and uncordoning $node, on a control plane.

. ./node.sh

move_pods() {
  on_node
  use_admin_kubeconfig
  scratch
  drain_node
}

admit_pods() {
  on_node
  use_admin_kubeconfig
  kubectl uncordon "$node" >/dev/null
}

release_node() {
  on_node
  use_admin_kubeconfig
  left=60
  while [ "$left" -gt 0 ]; do
    ready=$(kubectl get node "$node" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
    [ "$ready" = True ] || break
    left=$((left - 1))
    sleep 2
  done
  kubectl uncordon "$node" >/dev/null
}
