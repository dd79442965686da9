# Joining and leaving.

. ../../../backups/live/borg.sh
. ../pods/containers.sh
. ../etcd/etcd.sh
. ../node/kubelet.sh
. ../node/node.sh

# Prints what a node of some cluster has left on a host without a record of Croft's. What a join by Croft has left is
# cleared before the next one; these files only a person may remove.
strange_files() {
  [ -e "$own/joining" ] || [ -f "$own/member" ] ||
    ls -d "$etc/kubelet.conf" "$etc/manifests/etcd.yaml" /var/lib/etcd/member 2>/dev/null || :
}

# Fact `strange`, for a host that is not a member: its `$digest` is empty.
read_strange_files() {
  [ -n "$digest" ] || fact strange "$(strange_files)"
}

look_at_host() {
  on_node
  read_member
  read_strange_files
  [ -f "$etc/manifests/etcd.yaml" ] && fact role "a control plane" || fact role "a worker"
}

# Fact `token`: lets one host join, and expires soon.
new_token() {
  fact token "$(kubeadm token create --ttl 15m)"
}

admit_host() {
  on_node
  use_admin_kubeconfig
  # What an earlier life of this host left behind would stand in its way: it holds no member's data any more.
  kubectl delete node "$node" --ignore-not-found >/dev/null
  drop_member
  new_token
}

drop_token() {
  on_node
  kubeadm token delete "$token" >/dev/null 2>&1 || :
}

# Clears what an unfinished join has left, and refuses a host with `strange_files`.
begin_joining() {
  strange=$(strange_files)
  if [ -n "$strange" ]; then
    echo "this host has files of a cluster node that Croft has no record of; if none are needed, run kubeadm reset" \
      "to delete them:" $strange >&2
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
  # What it vouches for must not be lost by a power cut that it outlives.
  sync -f "$own"
  # In this order: with neither, the files tell that it is a member.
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
  if [ -f "$own/kubeadm.yaml" ]; then
    # Made from this host's own words beforehand: joining would take those of the cluster's first day.
    kubeadm_step init phase certs apiserver --config "$own/kubeadm.yaml"
  fi
  kubeadm_step join $preflight --config $JOIN_FILE
  rm -f $JOIN_FILES
  record_member "$digest"
}

remove_node() {
  on_node
  use_admin_kubeconfig
  scratch
  # Without it, a lost control plane must be able to go all the same.
  [ -z "$etcd_id" ] || back_up_cluster || :
  # Nothing for a missing node; an API that does not answer ends the script, since it says nothing about the node.
  ready=$(kubectl get node "$node" --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  [ -z "$ready" ] || kubectl cordon "$node" >/dev/null
  # Only a kubelet that reports can end its pods; those of others are moved once the node object is gone.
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
    # kubeadm gives up on a pod that is slow to stop; a live one would hold the host's ports against the next join.
    remove_pods
  fi
  # A process of the host may use a volume: it keeps what it has open.
  volumes | while read -r m; do umount "$m" 2>/dev/null || umount --lazy "$m" || true; done
  mounted=$(volumes)
  if [ -n "$mounted" ]; then
    echo "these volumes cannot be unmounted; unmount them by hand, or their data would be deleted:" $mounted >&2
    return 1
  fi
  for link in flannel.1 cni0; do ip link delete "$link" 2>/dev/null || true; done
  for tables in iptables ip6tables; do
    command -v $tables-save >/dev/null || continue
    # Rules of others stay: only lines of the cluster's own chains go.
    $tables-save | grep -v -e KUBE- -e FLANNEL- -e CNI- -e 'flanneld' | $tables-restore || true
  done
  for path in "$etc" /var/lib/etcd /var/lib/kubelet /run/flannel /var/lib/cni $CNI_FILE "$own"; do
    # A folder that is a disk of its own cannot be deleted; it is enough that it is empty.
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
