# Applies kubeadm's configuration to a running control plane. The file `reconfiguring` stays until all is done, so that the next
# preview shows a run that was killed in between.

. ../../live/node/kubelet.sh
. ../../live/node/static-pods.sh

latest_api_server() { cri ps --all --quiet --latest --name '^kube-apiserver$'; }

# Succeeds once the successor of the container `$former` is ready, and sets `$ready`, or once two of them have exited.
successor_settled() {
  id=$(latest_api_server)
  [ -n "$id" ] && [ "$id" != "$former" ] || return 1
  if [ -n "$(cri ps --quiet --state exited --id "$id")" ]; then
    [ "${exited:=$id}" != "$id" ]
  else
    is_ready kube-apiserver && ready=yes
  fi
}

# Generates the manifests of the Kubernetes servers. That of etcd lists the members at the time of its creation, which no
# configuration records. If an API server that was ready does not come back, the former manifests are restored. One that was
# down is not waited for, since the cause may be repaired later. Fact `changed`: a manifest is different now.
replace_manifests() {
  on_node
  receive_files
  own_server
  scratch
  mkdir "$tmp/former"
  cp "$etc"/manifests/kube-*.yaml "$tmp/former/"
  await 20 "the API server" is_ready kube-apiserver 2>/dev/null && was_ready=yes || was_ready=no
  former=$(latest_api_server) exited='' ready=no
  kubeadm_step init phase control-plane all --config $TRANSIENT_CONFIG_FILE
  rm -f $TRANSIENT_CONFIG_FILE
  [ -n "$(compare_with_copies "$etc/manifests" "$tmp/former" kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml)" ] || return 0
  if [ "$was_ready" = yes ] && ! cmp -s "$tmp/former/kube-apiserver.yaml" "$etc/manifests/kube-apiserver.yaml"; then
    progress "restarting the API server"
    await 300 "the API server" successor_settled 2>/dev/null || :
    [ "$ready" = yes ] || { undo_manifests; return 1; }
  fi
  touch "$own/reconfiguring"
  cp "$etc"/manifests/kube-*.yaml "$own/manifests/"
  fact changed yes
}

undo_manifests() {
  reason=$(last_log_line kube-apiserver)
  progress "the API server does not start; restoring its former configuration"
  for file in "$tmp"/former/*; do put 600 "$etc/manifests/${file##*/}" <"$file"; done
  echo "the API server did not start with its new configuration, so the former one is restored, and no further node is" \
    "changed. Correct kubernetes.apiServerArgs, and run \`npx croft up\` again. Its log says: $reason" >&2
  await_pod kube-apiserver is_ready
}

# Needs the API.
upload_configuration() {
  on_node
  touch "$own/reconfiguring"
  receive_files
  regenerate "$etc/pki/apiserver.crt $etc/pki/apiserver.key" kubeadm_step init phase certs apiserver --config "$own/kubeadm.yaml"
  kubeadm_step init phase upload-config all --config "$own/kubeadm.yaml"
  kubeadm_step upgrade node phase kubelet-config
  keep_kubelet
  systemctl restart kubelet.service
}

end_reconfiguring() {
  on_node
  rm -f "$own/reconfiguring"
}

# Fact `keyless`: this host runs an API server that could not read an encrypted Secret.
read_decryption() {
  on_node
  manifest=$etc/manifests/kube-apiserver.yaml
  if [ -f "$manifest" ] && ! grep -q -e --encryption-provider-config= "$manifest"; then fact keyless yes; fi
}
