# What the backup of a release checks around stopping it: that the stop erases no data, and that it kills no container.

. ../releases/live/hold.sh
. ./live/node-pod.sh

is_allowed() { case " $allow " in *" $1 "*) ;; *) return 1 ;; esac; }

# Prints a Go template about a pod's containers, and then the same about its init containers, which include the sidecars.
with_sidecars() { printf '%s' "$1"; printf '%s' "$1" | sed 's/\.container/.initContainer/g'; }

# Prints "POD NODE CONTAINER" for each of the release's running containers that can write to a claim or a folder of its host.
writing_containers() {
  for selector in $(workloads | cut -d ' ' -f 3 | sed 's/^,//; s/,$//'); do
    bounded -n "$namespace" get pods -l "$selector" -o go-template="$(with_sidecars '
      {{- range $pod := .items}}{{range $status := .status.containerStatuses}}{{if .state.running}}
      {{- range $pod.spec.containers}}{{if eq .name $status.name}}{{range $mount := .volumeMounts}}{{if not .readOnly}}
      {{- range $pod.spec.volumes}}{{if and (eq .name $mount.name) (or .persistentVolumeClaim .hostPath)}}
        {{- $pod.metadata.name}} {{$pod.spec.nodeName}} {{$status.name}}{{"\n"}}
      {{- end}}{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}')"
  done | sort -u
}

may_have_empty_volume() {
  [ -z "$paths" ] || return 0
  for claim in $claims; do
    [ -n "$(find "$claim/data" ! -type d -print -quit)" ] || return 0
  done
  return 1
}

inspector_has_ended() {
  phase=$(bounded -n kube-system get pod croft-backup-inspector -o 'jsonpath={.status.phase}')
  [ "$phase" = Succeeded ] || [ "$phase" = Failed ]
}

# `inspect_node NODE` prints what `find_misplaced` finds there. A backup has no SSH access to other nodes, so a pod runs it.
inspect_node() {
  kubectl -n kube-system delete pod croft-backup-inspector --ignore-not-found --now >/dev/null &&
    run_on_node croft-backup-inspector "$1" --command -- chroot /host /bin/sh -c "$FIND_MISPLACED" inspect \
      "$directory/$namespace
$LOCAL_DIRECTORY/$namespace${paths:+
$paths}" &&
    await 180 "the pod kube-system/croft-backup-inspector" inspector_has_ended &&
    [ "$phase" = Succeeded ] &&
    bounded -n kube-system logs croft-backup-inspector || return
  bounded -n kube-system delete pod croft-backup-inspector --wait=false >/dev/null || :
}

# Prints why a stop could erase data, if it could.
why_not_to_stop() {
  if is_allowed writes-outside-volumes || ! may_have_empty_volume; then return 0; fi
  writers=$(writing_containers)
  for node in $(printf '%s\n' "$writers" | cut -d ' ' -f 2 | sort -u); do
    found=$(inspect_node "$node" </dev/null) ||
      { echo "a volume may be empty, and the pod kube-system/croft-backup-inspector could not check $node"; return 0; }
    printf '%s\n' "$found" | while IFS=$(printf '\t') read -r its pod container empty mebibytes folder; do
      [ "$its" = "$namespace" ] && printf '%s\n' "$writers" | grep -q "^$pod " || continue
      echo "$container has written $mebibytes MiB to $folder, which is not a volume, while its volume $empty is empty"
    done
  done | head -n 1
}

has_seen_all() {
  printf '%s\n' "$writers" | while read -r pod _ container; do
    [ -z "$pod" ] || grep -q "^$pod $container $1" "$ends" || exit 1
  done
}

# Stops the release, and sets `$killed` to the writing containers that got SIGKILL. Only a watch sees the exit codes, since the
# pods are deleted as soon as they have ended.
stop_release() {
  writers=$(writing_containers)
  ends=$BACKUP_HOME/exit-codes
  : >"$ends"
  timeout "$STOP_SCRIPT_SECONDS" kubectl --server "https://$server" -n "$namespace" get pods --watch -o go-template="$(with_sidecars '
    {{- $pod := .metadata.name}}{{range .status.containerStatuses}}
      {{- $pod}} {{.name}} {{with .state.terminated}}exit {{.exitCode}}{{end}}{{"\n"}}
    {{- end}}')" </dev/null >>"$ends" 2>/dev/null 9>&- &
  watcher=$!
  await 15 "the watch" has_seen_all "" 2>/dev/null || :
  # Earlier crashes do not count.
  : >"$ends"
  hold_release >/dev/null
  await 5 "the exit codes" has_seen_all exit 2>/dev/null || :
  kill "$watcher" 2>/dev/null || :
  watcher=
  killed=$(printf '%s\n' "$writers" | while read -r pod _ container; do
    if grep -qx "$pod $container exit 137" "$ends"; then echo "$container"; fi
  done | sort -u | paste -s -d ' ')
  rm -f "$ends"
}
