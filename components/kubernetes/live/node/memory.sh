. ./node.sh

# Facts `total_kib`, the memory of `$node`, and `requests`, the memory requests of its containers and sidecars.
read_memory_requests() {
  on_node
  request=.resources.requests.memory
  requests=$(kubectl_with_timeout --kubeconfig "$etc/kubelet.conf" get pods --all-namespaces \
    --field-selector "spec.nodeName=$node,status.phase!=Succeeded,status.phase!=Failed" \
    -o "jsonpath={.items[*].spec.containers[*]$request} {.items[*].spec.initContainers[?(@.restartPolicy==\"Always\")]$request}")
  fact requests "$requests"
  fact total_kib "$(sed -n 's/^MemTotal: *\([0-9]*\) kB$/\1/p' /proc/meminfo)"
}
