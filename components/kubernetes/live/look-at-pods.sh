[ -n "$(member)" ] || exit 0
ready='{.status.conditions[?(@.type=="ContainersReady")]'
default='{.metadata.annotations.storageclass\.kubernetes\.io/is-default-class}'
list=$(bounded get pods,serviceaccounts,storageclasses,persistentvolumeclaims -A -o "jsonpath={range .items[*]}{.kind}|{.metadata.namespace}/{.metadata.name}|{.metadata.creationTimestamp}|{.spec.serviceAccountName}|{.metadata.deletionTimestamp}|{.status.phase}|$ready.status}|$ready.lastTransitionTime}|{.status.containerStatuses[*].state.waiting.message}|{.spec.storageClassName}{.provisioner}|$default{'\n'}{end}") || exit 0
printf '%s\n' "$list" | awk -F '|' '
  $1 == "ServiceAccount" { made[$2] = $3 }
  $1 == "Pod" && $4 != "" && $5 == "" { split($2, name, "/"); account[$2] = name[1] "/" $4; started[$2] = $3 }
  END { for (pod in account) if (account[pod] in made && started[pod] < made[account[pod]]) { split(pod, name, "/"); print account[pod], name[2] } }' |
  sort | factf outlived
printf '%s\n' "$list" | awk -F '|' '
  $1 == "StorageClass" && $11 == "true" { print "default", substr($2, 2), $10 }
  $1 == "PersistentVolumeClaim" && $6 == "Pending" { print "waiting", $2, $10 }' | factf storage
unready=$(printf '%s\n' "$list" | awk -F '|' -v recently="$(date -u -d '-1 min' +%FT%TZ)" '
  $1 == "Pod" && $5 == "" && ($6 == "Pending" || $6 == "Running") && $7 != "True" &&
    (($8 == "" ? $3 : $8) < recently || $9 ~ /back-off ([4-9][0-9]s|[0-9]+m)/) { print $2 }' | sort)
fact unready "$unready"
printf '%s\n' "$unready" | head -n $DESCRIBED | while IFS=/ read -r namespace pod; do
  [ -n "$pod" ] || continue
  bounded -n "$namespace" get pod "$pod" -o json | factf "pod:$namespace/$pod"
  said=
  case $namespace in kube-*) said=$(bounded -n "$namespace" logs --previous --tail 30 "$pod" | grep -v '^unable to retrieve' | telling) ;; esac
  [ -n "$said" ] || said=$(bounded -n "$namespace" get events --field-selector "involvedObject.name=$pod,type=Warning" \
    -o 'jsonpath={range .items[*]}{.lastTimestamp} {.message}{"\n"}{end}' | grep -v 'Back-off restarting' | sort | tail -n 1 | cut -d' ' -f2-)
  fact "said:$namespace/$pod" "$said"
done 2>/dev/null
