. ../node/node.sh

# Fact `objects`: a line for each node, pod and claim, which cluster-objects.ts parses. There is no fact if this control plane's
# API server does not answer within $seconds. Only names and status leave the host, since a pod's environment may hold secrets.
list_cluster_objects() {
  on_node
  own_server
  fields='{.kind}|{.metadata.namespace}|{.metadata.name}|{.metadata.creationTimestamp}|{.metadata.deletionTimestamp}'
  fields="$fields|{.spec.nodeName}|{.spec.unschedulable}|{.metadata.ownerReferences[0].kind}|{.metadata.generateName}|{.status}"
  found=$(timeout "$seconds" kubectl --server "https://$server" get nodes,pods,pvc -A -o "jsonpath={range .items[*]}$fields{'\n'}{end}")
  fact objects "$found"
}
