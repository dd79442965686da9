. ../../components/kubernetes/live/node/node.sh

# Through this control plane's own API server, since a load balancer may be down, and ends idle connections.
own_kubectl() {
  on_node
  own_server
  kubectl --server "https://$server" "$@"
}

# Fact `objects`: a line for each pod, each possible owner and each node. The environment stays here, since it may hold secrets.
list_workloads() {
  set -eu
  fields='{.kind}|{.metadata.namespace}|{.metadata.name}|{.metadata.annotations.meta\.helm\.sh/release-name}'
  fields="$fields|{.metadata.ownerReferences[0].kind}|{.metadata.ownerReferences[0].name}|{.metadata.deletionTimestamp}"
  fields="$fields|{.spec.nodeName}|{.spec.replicas}{.spec.suspend}|{.spec..containers[*].name}|{.spec..containers[*].image}"
  fields="$fields|{.spec.initContainers[*].name}|{.spec.initContainers[*].image}|{.status}"
  found=$(own_kubectl get nodes,pods,replicasets,deployments,statefulsets,daemonsets,jobs,cronjobs -A --request-timeout 30s \
    -o "jsonpath={range .items[*]}$fields{'\n'}{end}")
  fact objects "$found"
}

# The kubelet of $node has the figures of `kubectl top`, without metrics-server.
read_usage() { own_kubectl get --request-timeout 5s --raw "/api/v1/nodes/$node/proxy/stats/summary?only_cpu_and_memory=true"; }

# `kubectl exec` loses the end of a large output if its reader is slow: the API server closes the connection when the command
# ends, and kubectl's next ping resets it. runc has only pipes, and takes the user, environment and limits from the container.
exec_in_container() {
  on_node
  exec runc --root /run/containerd/runc/k8s.io exec "$@"
}
