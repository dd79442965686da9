# Joining and leaving.

. ../../../data/backups/live/borg.sh
. ../pods/containers.sh
. ../etcd/etcd.sh
. ../node/kubelet.sh
. ../node/node.sh

# Prints the files that a node of some cluster has left on a host that Croft has no record of. Only a person may remove
# these, whereas the leftovers of a join by Croft are cleared before the next one.
foreign_files() {
  [ -e "$own/joining" ] || [ -f "$own/member" ] ||
    ls -d "$etc/kubelet.conf" "$etc/manifests/etcd.yaml" /var/lib/etcd/member 2>/dev/null || :
}

# Fact `foreign_files`, for a host that is not a member: its `$digest` is empty.
read_foreign_files() {
  [ -n "$digest" ] || fact foreign_files "$(foreign_files)"
}

read_host() {
  on_node
  read_member
  read_foreign_files
  [ -f "$etc/manifests/etcd.yaml" ] && fact role "a control plane" || fact role "a worker"
}

# Fact `token`: a short-lived bootstrap token for one join.
new_token() {
  fact token "$(kubeadm token create --ttl 15m)"
}

admit_host() {
  on_node
  use_admin_kubeconfig
  # The Node object and etcd member from an earlier installation of this host would block the join, and their data are gone.
  kubectl delete node "$node" --ignore-not-found >/dev/null
  drop_member
  new_token
}

drop_token() {
  on_node
  kubeadm token delete "$token" >/dev/null 2>&1 || :
}

# Clears what an unfinished join has left, and refuses a host with `foreign_files`.
begin_joining() {
  foreign=$(foreign_files)
  if [ -n "$foreign" ]; then
    echo "this host has files of a cluster node that Croft has no record of; if none are needed, run kubeadm reset" \
      "to delete them:" $foreign >&2
    return 1
  fi
  if [ -e "$own/joining" ] || [ -f "$own/member" ]; then
    progress "clearing an unfinished join"
    cleanup_node
  fi
  put 600 "$own/joining" </dev/null
}

# `record_member DIGEST`: records that the node has joined, and that kubeadm's files are as they should be.
record_member() {
  keep_kubelet
  mkdir -p "$own/manifests"
  cp "$etc"/manifests/*.yaml "$own/manifests/" 2>/dev/null || true
  # After a power cut, the record must not exist without the files that it vouches for.
  sync -f "$own"
  # In this order: if neither marker exists, kubeadm's files show that the host is a member.
  rm -f "$own/joining"
  printf '%s\n' "$1" | put 644 "$own/member"
}

join_cluster() {
  on_node
  set_preflight
  use_programs kubeadm kubectl kubelet
  begin_joining
  receive_files
  kubelet_unit
  kubeadm_step join $preflight --config $JOIN_FILE
  # The join demands a certificate for the addresses in the cluster's configuration, which this run may not have updated yet.
  [ ! -f "$own/kubeadm.yaml" ] ||
    regenerate "$etc/pki/apiserver.crt $etc/pki/apiserver.key" kubeadm_step init phase certs apiserver --config "$own/kubeadm.yaml"
  rm -f $JOIN_FILES
  record_member "$digest"
}

remove_node() {
  on_node
  use_admin_kubeconfig
  scratch
  # A lost control plane must be removable even if the backup fails.
  [ -z "$etcd_id" ] || back_up_cluster || :
  # Empty for a missing node. If the API does not answer, the script fails, since the node's state is then unknown.
  ready=$(kubectl get node "$node" --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  [ -z "$ready" ] || kubectl cordon "$node" >/dev/null
  # Only a kubelet that still reports its status can terminate its pods. Otherwise they are rescheduled once the Node is
  # deleted.
  case $alive:$ready in yes:True | yes:False) drain_node --force ;; esac
  if [ -n "$etcd_id" ]; then
    progress "removing $node from etcd"
    remove_member "$etcd_id" ||
      { echo "etcd refused to remove $node" >&2; exit 1; }
  fi
  kubectl delete node "$node" --ignore-not-found >/dev/null
}

volumes() { awk '$2 ~ "^/var/lib/kubelet/" {print $2}' /proc/self/mounts | sort -r; }

# Removes what kubeadm, the kubelet, flannel and kube-proxy have left, so that the host can join again. Fails while a
# volume is still mounted, since its data would be deleted with the kubelet's folder.
cleanup_node() {
  systemctl stop kubelet.service 2>/dev/null || true
  if command -v kubeadm >/dev/null && systemctl -q is-active containerd.service; then
    kubeadm reset --force --skip-phases=remove-etcd-member --cert-dir "$etc/pki" >/dev/null 2>&1 || true
    # kubeadm leaves behind a pod that is slow to stop, which would keep host ports that the next join needs.
    remove_pods
  fi
  # A process on the host may be using a volume. After a lazy unmount, it keeps its open files.
  volumes | while read -r m; do umount "$m" 2>/dev/null || umount --lazy "$m" || true; done
  mounted=$(volumes)
  if [ -n "$mounted" ]; then
    echo "these volumes cannot be unmounted; unmount them by hand, or their data would be deleted:" $mounted >&2
    return 1
  fi
  for link in flannel.1 cni0; do ip link delete "$link" 2>/dev/null || true; done
  for tables in iptables ip6tables; do
    command -v $tables-save >/dev/null || continue
    # Removes only the rules of the cluster's own chains.
    $tables-save | grep -v -e KUBE- -e FLANNEL- -e CNI- -e 'flanneld' | $tables-restore || true
  done
  for path in "$etc" /var/lib/etcd /var/lib/kubelet /run/flannel /var/lib/cni $CNI_FILE $KUBELET_OPTIONS_FILE "$own"; do
    # A folder that is a mount point cannot be deleted; it is enough that it is empty.
    rm -rf --one-file-system "$path" || [ -z "$(ls -A "$path")" ]
  done
}

reset_host() {
  on_node
  progress "clearing the host"
  cleanup_node
  cri rmi --all >/dev/null 2>&1 || :
  systemctl -q disable kubelet.service 2>/dev/null || true
  # The kubelet writes the second file itself, for its graceful node shutdown.
  rm -f /etc/systemd/system/kubelet.service /etc/systemd/logind.conf.d/99-kubelet.conf
  systemctl daemon-reload
  drop_programs
}
