# The steps of a drill of $release, whose copy is in $namespace.

. ../../components/kubernetes/live/node/node.sh

annotate_pods() {
  on_node
  use_admin_kubeconfig
  kubectl -n "$namespace" annotate pods --all --overwrite "$PEERS_ANNOTATION=$peers" >/dev/null
}

# Returns when its pods have ended.
remove_namespace() {
  on_node
  use_admin_kubeconfig
  kubectl delete namespace -l "$DRILL_LABEL=$release" --timeout 240s >/dev/null
}

# A restore unpacks into `restoring`, so this cannot reach the `data` of any volume.
remove_data() {
  rm -rf --one-file-system "${directory:?}/${namespace:?}"/*/restoring || exit
  rmdir "$directory/$namespace"/* "$directory/$namespace" 2>/dev/null || :
}

# The notes for `status`. RELEASE has the time of the backup that was last proved, RELEASE.failed why a later drill has failed,
# and RELEASE.copy exists as long as the copy does.
note_copy() { put 0600 "$DRILLS_FOLDER/$release.copy" </dev/null; }
note_removal() { rm -f "$DRILLS_FOLDER/$release.copy"; }
note_failure() { printf '%s' "$text" | put 0600 "$DRILLS_FOLDER/$release.failed"; }
note_success() { printf '%s' "$text" | put 0600 "$DRILLS_FOLDER/$release" && rm -f "$DRILLS_FOLDER/$release.failed"; }
