# A backup has no SSH access to other nodes. A pod works there instead, with the node's files read-only at /host.

. ../../kubernetes/live/node/node.sh

# `run_on_node POD NODE ARGUMENT...`, with further arguments of `kubectl run`. Flannel's image has a shell, and every node has it.
run_on_node() {
  image=$(bounded -n kube-flannel get daemonset kube-flannel -o 'jsonpath={.spec.template.spec.containers[0].image}') || return
  name=$1 overrides=$(printf %s "$NODE_POD" | sed "s/@POD@/$1/; s/@NODE@/$2/")
  shift 2
  bounded -n kube-system run "$name" --image "$image" --restart Never --override-type strategic --overrides "$overrides" "$@" >/dev/null
}
