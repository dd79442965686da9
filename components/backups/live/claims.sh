# What a release's backup and its restore share, on a control plane. Each of $claims has its files in
# $directory/$namespace/CLAIM/data.

. ../../kubernetes/live/node/node.sh
. ../../releases/live/hold.sh
. ../../volumes/live/folders.sh
. ../../../provider/waiting.sh
. ./borg.sh

give_up() { echo "$1" >&2; exit 1; }

# Waits for whatever else backs up or restores a release on this host.
take_turn() {
  on_node
  administer
  use_borg
  mkdir -p "$BACKUP_HOME"
  exec 9>"$RELEASES_LOCK"
  flock 9
}

enter_claims() {
  for claim in $claims; do
    [ -d "$directory/$namespace/$claim" ] && [ ! -e "$directory/$namespace/$claim/released" ] ||
      give_up "the claim $claim has no folder in $directory/$namespace: that is not mounted, or the claim is of another class"
  done
  cd "$directory/$namespace" || exit
}

# Whether no pod has any of the claims. Otherwise, `$user` is one that does.
claims_unused() {
  user="an unknown one, since the cluster does not answer"
  mounts=$(bounded -n "$namespace" get pods --field-selector "$(live_pods)" -o go-template='
    {{- range $pod := .items}}{{range .spec.volumes}}{{with .persistentVolumeClaim}}
      {{- .claimName}} {{$pod.metadata.name}}{{"\n"}}
    {{- end}}{{with .hostPath}}
      {{- .path}} {{$pod.metadata.name}}{{"\n"}}
    {{- end}}{{end}}{{end}}') || return
  for claim in $claims; do
    user=$(printf '%s\n' "$mounts" |
      awk -v claim="$claim" -v path="$LOCAL_DIRECTORY/$namespace/$claim/data" '$1 == claim || $1 == path { print $2; exit }')
    [ -z "$user" ] || return 1
  done
}

# A Job may be about to end.
await_unused() {
  await 60 "the volumes" claims_unused || give_up "its volumes are in use by a pod that did not stop with it: $user"
}
