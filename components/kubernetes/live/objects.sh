# Objects of the cluster, through the API of a control plane.

. ./pods/containers.sh
. ./node/node.sh

read_node_object() {
  on_node
  use_admin_kubeconfig
  scratch
  kubectl get node "$node" -o json 2>"$tmp/why" && exit 0
  grep -q NotFound "$tmp/why" && exit 0
  cat "$tmp/why" >&2
  exit 1
}

# Arguments come one per line: no label or taint contains a newline.
settle_node() {
  on_node
  use_admin_kubeconfig
  each() { set --; while IFS= read -r line; do [ -z "$line" ] || set -- "$@" "$line"; done; [ $# = 0 ] || "$verb" "$@"; }
  label() { kubectl label node "$node" --overwrite "$@" >/dev/null; }
  taint() { kubectl taint node "$node" --overwrite "$@" >/dev/null; }
  verb=label
  each <<END
$labels
END
  verb=taint
  each <<END
$taints
END
  [ "$uncordon" = no ] || kubectl uncordon "$node" >/dev/null
}

# Lists pods with their service accounts, and storage classes with their claims. No facts if the API does not answer.
# - `outlived`: pods that are older than their service account, one "NAMESPACE/ACCOUNT POD" per line. Pods that are being
#   deleted do not count. The API's timestamps sort as text.
# - `storage`: "default CLASS PROVISIONER" for each default StorageClass, and "waiting NAMESPACE/CLAIM CLASS" for each
#   claim without a volume.
read_pods() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] || exit 0
  default='{.metadata.annotations.storageclass\.kubernetes\.io/is-default-class}'
  list=$(kubectl_with_timeout get pods,serviceaccounts,storageclasses,persistentvolumeclaims -A -o "jsonpath={range .items[*]}{.kind}|{.metadata.namespace}/{.metadata.name}|{.metadata.creationTimestamp}|{.spec.serviceAccountName}|{.metadata.deletionTimestamp}|{.status.phase}|{.spec.storageClassName}{.provisioner}|$default{'\n'}{end}") || exit 0
  printf '%s\n' "$list" | awk -F '|' '
    $1 == "ServiceAccount" { made[$2] = $3 }
    $1 == "Pod" && $4 != "" && $5 == "" { split($2, name, "/"); account[$2] = name[1] "/" $4; started[$2] = $3 }
    END { for (pod in account) if (account[pod] in made && started[pod] < made[account[pod]]) { split(pod, name, "/"); print account[pod], name[2] } }' |
    sort | factf outlived
  printf '%s\n' "$list" | awk -F '|' '
    $1 == "StorageClass" && $8 == "true" { print "default", substr($2, 2), $7 }
    $1 == "PersistentVolumeClaim" && $6 == "Pending" { print "waiting", $2, $7 }' | factf storage
}

# For each "NAMESPACE/POD" in $pods, the fact `output:NAMESPACE/POD` is its latest warning event, or the last log lines of one of
# the cluster's own pods. The logs of other pods may hold secrets.
describe_pods() {
  on_node
  use_admin_kubeconfig
  printf '%s\n' "$pods" | while IFS=/ read -r namespace pod; do
    output=
    case $namespace in kube-*) output=$(kubectl_with_timeout -n "$namespace" logs --previous --tail 30 "$pod" | grep -v '^unable to retrieve' | last_error) ;; esac
    [ -n "$output" ] || output=$(kubectl_with_timeout -n "$namespace" get events --field-selector "involvedObject.name=$pod,type=Warning" \
      -o 'jsonpath={range .items[*]}{.lastTimestamp} {.message}{"\n"}{end}' | grep -v 'Back-off restarting' | sort | tail -n 1 | cut -d' ' -f2-)
    fact "output:$namespace/$pod" "$output"
  done 2>/dev/null
}

read_addon_objects() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] || exit 0
  scratch
  if found=$(kubectl_with_timeout -n kube-system get --ignore-not-found -o json $ADDON_OBJECTS 2>"$tmp/why"); then
    fact found "$found"
  elif grep -q Forbidden "$tmp/why"; then
    # A server that is coming up forbids everything to everybody.
    case $(ask /readyz) in ok*) fact forbidden yes ;; esac
  fi
}

make_addons() {
  on_node
  receive_files
  printf '%s\n' "$faulty" | while IFS= read -r phase; do
    progress "recreating the objects of kubeadm phase $phase"
    kubeadm_step init phase $phase --config $TRANSIENT_CONFIG_FILE </dev/null
  done
  rm -f $TRANSIENT_CONFIG_FILE
}

# Replaces objects. An object is deleted and created again only if the API says that a field cannot be changed. A
# deletion ends the object's pods, so no other refusal justifies one. Objects come one per line, "NAME JSON".
replace_objects() {
  on_node
  use_admin_kubeconfig
  scratch
  while read -r name object; do
    progress "restoring $name"
    printf '%s\n' "$object" >"$tmp/object"
    # kubectl reads the object's version first, and a controller may write its status in between.
    for _ in 1 2 3 4 5; do
      kubectl replace -f "$tmp/object" >/dev/null 2>"$tmp/why" && continue 2
      grep -q 'has been modified' "$tmp/why" || break
    done
    grep -qE 'immutable|cannot change roleRef|may not change' "$tmp/why" || { cat "$tmp/why" >&2; exit 1; }
    kubectl replace --force -f "$tmp/object" >/dev/null
  done
}

drop_corefile() {
  on_node
  use_admin_kubeconfig
  kubectl -n kube-system delete --ignore-not-found $COREFILE_MAP
}

keep_objects() {
  on_node
  use_admin_kubeconfig
  kubectl apply --server-side --force-conflicts --field-manager=croft -f - >/dev/null
}

# Acts as `system:masters`, which the API obeys without any role binding. kubeadm signs the certificate with the host's
# own authority: the file that `kubeadm init` creates for this is on one control plane only, which may be gone.
bind_administrators() {
  on_node
  use_admin_kubeconfig
  receive_files
  scratch
  umask 077
  progress "restoring the administrators' rights"
  kubeadm kubeconfig user --config $TRANSIENT_CONFIG_FILE --client-name croft-rescue --org system:masters --validity-period 1h >"$tmp/rescue" 2>"$tmp/why" ||
    { cat "$tmp/why" >&2; exit 1; }
  rm -f $TRANSIENT_CONFIG_FILE
  export KUBECONFIG=$tmp/rescue
  printf '%s' "$role" | kubectl apply --server-side --force-conflicts --field-manager=croft -f - >/dev/null
  kubectl delete clusterrolebinding $ADMINISTRATORS --ignore-not-found >/dev/null
  kubectl create clusterrolebinding $ADMINISTRATORS --clusterrole=cluster-admin --group=$ADMINISTRATORS >/dev/null
}

read_kubelet_resolver() {
  on_node
  use_admin_kubeconfig
  case $(kubectl_with_timeout -n kube-system get configmap kubelet-config -o yaml) in *"$RESOLVER_LINE"*) fact named yes ;; esac
}

# Without the version, since several workers may join at once.
forget_resolver() {
  on_node
  use_admin_kubeconfig
  kubectl -n kube-system get configmap kubelet-config -o yaml |
    sed -e '/^ *resolvConf: /d' -e '/^  resourceVersion: /d' | kubectl replace -f - >/dev/null
}
