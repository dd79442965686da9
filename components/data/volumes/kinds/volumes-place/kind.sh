. ../../../../kubernetes/live/node/node.sh

# Fact `kept`: "NAMESPACE/NAME/data" for each volume with data on the host's own disk.
read_own_disk() {
  filesystem=$(timeout -s KILL 15 stat -f -c %T "$folder" 2>/dev/null) || return 0
  case $filesystem in nfs* | ceph | fuse*) return 0 ;; esac
  fact kept "$(find "$folder/" -mindepth 3 -maxdepth 3 -name data ! -empty -printf '%P\n' | sort)"
}

# Fact `volumes`, with lines "PHASE PROVISIONER NAMESPACE/NAME PATH".
read_claims() {
  on_node
  use_admin_kubeconfig
  [ -n "$(member)" ] || exit 1
  made_by='{.metadata.annotations.pv\.kubernetes\.io/provisioned-by}'
  line="{.status.phase} $made_by {.spec.claimRef.namespace}/{.spec.claimRef.name} {.spec.hostPath.path}"
  found=$(kubectl_with_timeout get persistentvolumes -o "jsonpath={range .items[*]}$line{'\n'}{end}")
  fact volumes "$found"
}
