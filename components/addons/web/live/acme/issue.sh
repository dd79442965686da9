. ../../../../kubernetes/live/node/node.sh

# The same for all certificates, so that it runs once.
list_certificates() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] || exit 1
  list=$(kubectl_with_timeout get secrets --all-namespaces -l "$LABEL" -o "jsonpath=$LIST") || exit 1
  fact list "$list"
}

has_namespace() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] && kubectl_with_timeout get namespace "${place%/*}" >/dev/null
}

get_certificate() {
  on_node
  use_admin_kubeconfig
  progress "requesting a certificate"
  sh "$FOLDER/certificates.sh" "$place" "$hostname"
}

remove_certificate() {
  on_node
  use_admin_kubeconfig
  kubectl delete secret --namespace "${place%/*}" "${place#*/}" --ignore-not-found >/dev/null
}
