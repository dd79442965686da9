. ../../live/membership/membership.sh

# Reads the settings that `kubeadm init` fixed for good: the networks are read from the saved copies of kubeadm's
# manifests, the CA from its digest in the join record. A manifest that somebody edited on one control plane is drift of
# that control plane, which repairs it, and not of the cluster, which could not be repaired.
read_cluster() {
  on_node
  read_member
  read_foreign_files
  [ -f "$etc/manifests/kube-apiserver.yaml" ] && fact running yes
  [ -f "$etc/pki/ca.crt" ] && factf authority <"$etc/pki/ca.crt"
  fact pods "$(sed -n 's/.*--cluster-cidr=//p' "$own/manifests/kube-controller-manager.yaml" 2>/dev/null || :)"
  fact services "$(sed -n 's/.*--service-cluster-ip-range=//p' "$own/manifests/kube-apiserver.yaml" 2>/dev/null || :)"
}

initialise_cluster() {
  on_node
  set_preflight
  use_programs kubeadm kubectl kubelet
  begin_joining
  receive_files
  kubelet_unit
  kubeadm_step init $preflight --config "$own/kubeadm.yaml" --skip-token-print --skip-certificate-key-print
  record_member "$digest"
}
