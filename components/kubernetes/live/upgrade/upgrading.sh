# The steps of a node's upgrade.

. ../../../data/backups/live/borg.sh
. ../node/kubelet.sh
. ../node/node.sh

# The first control plane upgrades the cluster, each later one follows. The cluster's own record shows which case applies,
# so an interrupted run continues where it stopped. kubeadm takes etcd's tag from that record alone, so the record gets
# the declared configuration first. The copies of the manifests are renewed too.
upgrade_servers() {
  on_node
  set_preflight
  use_admin_kubeconfig
  receive_files
  use_programs kubeadm
  stated=$(kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' |
    sed -n 's/^kubernetesVersion: //p')
  if [ "$stated" = "$version" ]; then
    progress "upgrading the control plane to $version"
    kubeadm_step upgrade node $preflight
  else
    back_up_cluster
    progress "upgrading the cluster from $stated to $version"
    sed -i "s/^kubernetesVersion: .*/kubernetesVersion: $stated/" $TRANSIENT_CONFIG_FILE
    kubeadm_step init phase upload-config kubeadm --config $TRANSIENT_CONFIG_FILE
    kubeadm_step upgrade apply "$version" --yes $preflight
  fi
  rm -f $TRANSIENT_CONFIG_FILE
  mkdir -p "$own/manifests"
  cp "$etc"/manifests/*.yaml "$own/manifests/"
  keep_kubelet
}

upgrade_configuration() {
  on_node
  set_preflight
  use_programs kubeadm
  progress "upgrading the node's configuration to $version"
  kubeadm_step upgrade node $preflight
  keep_kubelet
}

# A pod that nothing would recreate is not deleted: the drain fails and names it, and its owner decides.
cordon_and_drain() {
  on_node
  use_admin_kubeconfig
  scratch
  kubectl cordon "$node" >/dev/null
  drain_node
}

switch_kubelet() {
  on_node
  use_programs kubelet kubectl
  progress "starting kubelet $version"
  systemctl restart kubelet.service
}

link_binaries() {
  on_node
  use_programs kubeadm kubectl kubelet
}
