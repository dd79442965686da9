# Stops and starts $release in $namespace, on a control plane. $holder is "command" for a person's command, and another
# word for what runs by itself.

. ../../kubernetes/live/node/node.sh
. ../../../provider/waiting.sh

# Prints "KIND/NAME REPLICAS SELECTOR" for each of its workloads, then " REPLICAS HOLDER" from the note on one that is held.
workloads() {
  listed=$(kubectl -n "$namespace" get deployments,statefulsets -o go-template='
    {{- range $one := .items}}{{with .metadata.annotations}}
      {{- index . "meta.helm.sh/release-name"}} {{$one.kind}}/{{$one.metadata.name}} {{$one.spec.replicas}}{{" ,"}}
      {{- range $label, $value := $one.spec.selector.matchLabels}}{{$label}}={{$value}},{{end}}
      {{- with index . "croft.internal/held"}} {{.}}{{end}}{{"\n"}}
    {{- end}}{{end}}') || return
  printf '%s\n' "$listed" | sed -n "s/^$release //p"
}

# The field selector of the pods that can write. An evicted pod stays in the list, and so does one on any of $offline_nodes.
live_pods() {
  printf %s status.phase!=Failed,status.phase!=Succeeded
  for one in ${offline_nodes-}; do printf %s ",spec.nodeName!=$one"; done
}

# `set_replicas WORKLOAD REPLICAS NOTE`: both in one request, so that no kill leaves a stopped workload without its note.
set_replicas() {
  kubectl -n "$namespace" patch "$1" --type merge </dev/null >/dev/null \
    -p "{\"metadata\":{\"annotations\":{\"croft.internal/held\":$3}},\"spec\":{\"replicas\":$2}}"
}

pods_ended() {
  pods=$(kubectl -n "$namespace" get pods -l "${1#,}" --field-selector "$(live_pods)" -o name) &&
    [ -z "$pods" ]
}

# `refuse_if_held LINES PATTERN`. Only a command takes over from another holder: what that has left may be half written.
refuse_if_held() {
  if [ "$holder" != command ] && printf '%s\n' "$1" | grep -q "$2"; then
    echo "$release is held still by an import or a restore that has not ended" >&2
    return 1
  fi
}

# Prints "NAME SUSPENDED" for each of its scheduled jobs, then " HOLDER" from the note on one that is held. A chart's CronJobs
# are left alone: unless it declares `suspend`, no `pulumi up` would resume one that a killed command has left suspended.
scheduled_jobs() {
  listed=$(kubectl -n "$namespace" get cronjobs -l "croft.internal/job-of=$release" -o go-template='
    {{- range .items}}{{.kind}}/{{.metadata.name}} {{.spec.suspend}}
      {{- with .metadata.annotations}}{{with index . "croft.internal/held"}} {{.}}{{end}}{{end}}{{"\n"}}
    {{- end}}') || return
  printf '%s\n' "$listed" | sed -n 's|^CronJob/||p'
}

# `set_suspended NAME SUSPENDED NOTE`
set_suspended() {
  kubectl -n "$namespace" patch "cronjob/$1" --type merge </dev/null >/dev/null \
    -p "{\"metadata\":{\"annotations\":{\"croft.internal/held\":$3}},\"spec\":{\"suspend\":$2}}"
}

# Whether no run is left. Otherwise, `$runs` has a line "NAME" for each, followed by " running" if a container of it runs.
runs_ended() {
  # First those that have no pod yet, so that none slips between the two lists.
  runs=$(
    kubectl -n "$namespace" get jobs -l "croft.internal/job-of=$release" -o go-template='
      {{- range .items}}{{if not .status.startTime}}{{.metadata.name}}{{"\n"}}{{end}}{{end}}' &&
      kubectl -n "$namespace" get pods -l "croft.internal/job-of=$release" --field-selector "$(live_pods)" -o go-template='
        {{- range .items}}{{index .metadata.labels "job-name"}}
          {{- range .status.initContainerStatuses}}{{if .state.running}} running{{end}}{{end}}
          {{- range .status.containerStatuses}}{{if .state.running}} running{{end}}{{end}}{{"\n"}}
        {{- end}}'
  ) && [ -z "$runs" ]
}

# Suspends its jobs, prints those that it holds, and returns when their runs have ended.
hold_jobs() {
  on_node
  administer
  cronjobs=$(scheduled_jobs)
  [ -n "$cronjobs" ] || return 0
  refuse_if_held "$cronjobs" ' true command$'
  printf '%s\n' "$cronjobs" | while read -r cronjob suspended by; do
    # The inventory has paused it.
    [ "$suspended$by" != true ] || continue
    set_suspended "$cronjob" true "\"$holder\""
    echo "CronJob/$cronjob"
  done
  if await 300 "the jobs" runs_ended 2>/dev/null; then return 0; fi
  # One that cannot start, such as for lack of its image, would block every backup, and the rollback that repairs it. It fails instead.
  for run in $(printf '%s\n' "$runs" | sed '/ running/d'); do
    kubectl -n "$namespace" patch "job/$run" --type merge -p '{"spec":{"activeDeadlineSeconds":1}}' </dev/null >/dev/null
  done
  if await 3300 "the jobs" runs_ended 2>/dev/null; then return 0; fi
  run=$(printf '%s\n' "$runs" | sed 's/ .*//; q')
  echo "the run $run of a job has not ended within an hour; wait for it, or end it with \`kubectl -n $namespace delete job/$run\`" >&2
  return 1
}

workloads_ready() { unready=$(unready_workloads) && [ -z "$unready" ]; }

# Resumes the jobs that $holder has suspended. Kubernetes at once makes up for a run that was due meanwhile, which would fail
# without the release's database. A release that does not become ready must not keep its jobs suspended, though.
resume_jobs() {
  cronjobs=$(scheduled_jobs)
  cronjobs=$(printf '%s\n' "$cronjobs" | awk -v holder="$holder" '$3 == holder { print $1 }')
  [ -n "$cronjobs" ] || return 0
  await 120 "the release" workloads_ready 2>/dev/null || :
  for cronjob in $cronjobs; do set_suspended "$cronjob" false null; done
}

# Returns when its pods have ended, and prints the workloads that it holds. Its jobs end first, since they may need the others.
hold_release() {
  on_node
  administer
  hold_jobs
  found=$(workloads)
  [ -n "$found" ] || return 0
  refuse_if_held "$found" '^[^ ]* 0 .* command$'
  printf '%s\n' "$found" | while read -r workload replicas _ before _; do
    [ "$replicas" != 0 ] || replicas=$before
    [ -n "$replicas" ] || continue
    set_replicas "$workload" 0 "\"$replicas $holder\""
    echo "$workload"
  done
  stop_seconds=$((120 + $(longest_stop -n "$namespace")))
  printf '%s\n' "$found" | while read -r workload _ selector _; do
    await "$stop_seconds" "the pods of $workload to end" pods_ended "${selector%,}"
  done
}

# Starts what $holder has stopped. It waits for that only if there are jobs to resume.
resume_release() {
  on_node
  administer
  found=$(workloads)
  printf '%s\n' "$found" | while read -r workload replicas _ before by; do
    [ "$by" = "$holder" ] || continue
    [ "$replicas" != 0 ] || replicas=$before
    set_replicas "$workload" "$replicas" null
  done
  resume_jobs
}

# Prints the names of its claims: those that Helm has made, and those of its StatefulSets, which have their labels.
release_claims() {
  on_node
  administer
  found=$(workloads)
  listed=$(kubectl -n "$namespace" get pvc -o go-template='
    {{- range $one := .items}}{{with .metadata.annotations}}
      {{- index . "meta.helm.sh/release-name"}} {{$one.metadata.name}}{{"\n"}}
    {{- end}}{{end}}')
  printf '%s\n' "$listed" | sed -n "s/^$release //p"
  for selector in $(printf '%s\n' "$found" | sed -n 's/^StatefulSet[^,]*,\([^ ]*\),.*/\1/p'); do
    kubectl -n "$namespace" get pvc -l "$selector" -o go-template='{{range .items}}{{.metadata.name}}{{"\n"}}{{end}}'
  done
}

# Prints "NAME:NODE" for each local volume that its Deployments and CronJobs mount.
local_volumes() {
  on_node
  administer
  listed=$(kubectl -n "$namespace" get deployments,cronjobs -o go-template='
    {{- range .items}}{{$pod := (or .spec.jobTemplate .).spec.template.spec}}{{with $notes := .metadata.annotations}}{{with $nodes := $pod.nodeSelector}}
      {{- range $pod.volumes}}{{with .hostPath}}{{if .type}}
        {{- index $notes "meta.helm.sh/release-name"}} {{.path}} {{index $nodes "kubernetes.io/hostname"}}{{"\n"}}
      {{- end}}{{end}}{{end}}
    {{- end}}{{end}}{{end}}')
  printf '%s\n' "$listed" | sed -n "s|^$release $LOCAL_DIRECTORY/$namespace/\([^/]*\)/data |\1:|p" | sort -u
}

# Tells `pulumi up` for a while that $holder is at work on the release. A holder that has died renews nothing.
renew_lease() {
  on_node
  administer
  bounded -n "$namespace" apply --server-side --force-conflicts --validate=false -f - >/dev/null <<END
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: { name: croft.$release.$holder, labels: { $LEASE_LABEL: "$release" } }
spec: { holderIdentity: $holder, leaseDurationSeconds: $LEASE_SECONDS, renewTime: "$(date -u +%FT%T.%6NZ)" }
END
}

drop_lease() {
  on_node
  administer
  bounded -n "$namespace" delete lease "croft.$release.$holder" --ignore-not-found --wait=false </dev/null >/dev/null
}

# Prints "KIND/NAME has READY of REPLICAS pods ready" for each of its workloads that lacks some.
unready_workloads() {
  on_node
  administer
  listed=$(bounded -n "$namespace" get deployments,statefulsets -o go-template='
    {{- range $one := .items}}{{with .metadata.annotations}}
      {{- index . "meta.helm.sh/release-name"}} {{$one.kind}}/{{$one.metadata.name}} {{$one.spec.replicas}}
      {{- " "}}{{or $one.status.readyReplicas 0}}{{"\n"}}
    {{- end}}{{end}}')
  printf '%s\n' "$listed" |
    awk -v release="$release" '$1 == release && $4 < $3 { print $2 " has " $4 " of " $3 " pods ready" }'
}
