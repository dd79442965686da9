. ../../live/node/node.sh

# Facts `live` and `applied`, the result of a dry run. Objects leave the host only if they differ.
# A comparison makes many requests, and an API without etcd lets each of them hang: `kubectl_with_timeout` puts one timeout on all of
# them.
compare_addon() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] || exit $NO_MEMBER
  scratch
  code=0
  printf '%s' "$objects" | kubectl_with_timeout diff $APPLY_FLAGS >/dev/null 2>"$tmp/why" || code=$?
  # An API that is ready is only busy, which is no reason to apply the objects again.
  if [ "$code" = 124 ] && ask /readyz | grep -q '^ok'; then
    code=0
    printf '%s' "$objects" | timeout 60 kubectl --server "https://$server" diff $APPLY_FLAGS >/dev/null 2>"$tmp/why" || code=$?
  fi
  case $code in
    0) exit 0 ;;
    1)
      live=$(printf '%s' "$objects" | kubectl_with_timeout get --ignore-not-found -o json -f -) &&
        applied=$(printf '%s' "$objects" | timeout 60 kubectl --server "https://$server" apply --dry-run=server -o json $APPLY_FLAGS) &&
        fact live "$live" && fact applied "$applied" && exit 0
      ;;
    124) echo "its API did not answer in time" >&2 ;;
  esac
  cat "$tmp/why" >&2
  exit 2
}

# Waits for terminating namespaces first: nothing can be created in one, and its objects are deleted with it.
apply_addon() {
  on_node
  use_admin_kubeconfig
  scratch
  cat >"$tmp/objects"
  kubectl get namespaces --field-selector status.phase=Terminating -o name | while read -r name; do
    grep -q "^  namespace: ${name#*/}$" "$tmp/objects" || continue
    progress "waiting for $name to be gone"
    kubectl wait --for=delete "$name" --timeout=120s >/dev/null </dev/null
  done
  # They are not among the objects, which are deleted in the end: a release's namespace holds its volumes.
  for name in $foreign_namespaces; do
    kubectl create namespace "$name" </dev/null >/dev/null 2>"$tmp/why" || grep -q AlreadyExists "$tmp/why" || { cat "$tmp/why" >&2; exit 1; }
  done
  kubectl apply $APPLY_FLAGS <"$tmp/objects" >/dev/null
}

# If a pod does not come back, other resources report it.
restart_readers() {
  on_node
  use_admin_kubeconfig
  printf '%s\n' "$readers" | while read -r namespace workload; do
    progress "restarting $workload for its configuration"
    kubectl -n "$namespace" rollout restart "$workload" >/dev/null </dev/null
    kubectl -n "$namespace" rollout status "$workload" --timeout=120s >/dev/null 2>&1 </dev/null || :
  done
}

remove_addon() {
  on_node
  use_admin_kubeconfig
  scratch
  cat >"$tmp/objects"
  kubectl delete --ignore-not-found --wait=false -f "$tmp/objects" >/dev/null
}
