. ../../../../kubernetes/live/node/node.sh

# Without a cluster there are no Services. With `$placement`, fact `placed`: "SERVICE NODE..." of each EndpointSlice.
list_services() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] || { fact outside yes; exit 0; }
  services=$(kubectl_with_timeout -n "$namespace" get services -o json)
  placed=
  [ -z "$placement" ] || placed=$(kubectl_with_timeout -n "$namespace" get endpointslices \
    -o 'jsonpath={range .items[*]}{.metadata.labels.kubernetes\.io/service-name} {.endpoints[*].nodeName}{"\n"}{end}')
  fact services "$services"
  fact placed "$placed"
}

# Replaced and not applied, which would keep ports that somebody has added. The API ignores the status in both.
write_service() {
  on_node
  use_admin_kubeconfig
  printf '%s' "$service" | kubectl -n "$namespace" "$verb" -f - >/dev/null
  [ -z "$status" ] || kubectl -n "$namespace" patch service "$name" --subresource status --type merge -p "$status" >/dev/null
}

remove_service() {
  on_node
  use_admin_kubeconfig
  kubectl -n "$namespace" delete service "$name" --ignore-not-found >/dev/null
}

# Fact `others`: "NAMESPACE/SERVICE ADDRESS" of each Service that is not this release's.
list_other_services() {
  on_node
  use_admin_kubeconfig
  kubectl_with_timeout get services -A -l "$OWNER_LABEL!=$release" \
    -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.status.loadBalancer.ingress[0].ip}{"\n"}{end}' | factf others
}
