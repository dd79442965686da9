. ../../live/membership/membership.sh
. ../../live/node/node-read.sh
. ../../live/node/static-pods.sh

read_control_plane() {
  read_node
  servers_answer() {
    ready=$(ask /readyz || :) members=$(ask_etcd "$local_etcd/v3/cluster/member/list" '{}' || :)
    case $ready in ok*) [ -n "$members" ] ;; *) return 1 ;; esac
  }
  await "$left" "the servers" servers_answer 2>/dev/null || [ -z "$digest" ] || [ -n "$ended" ] || find_exited_server
  fact ended "$ended"
  # etcd keeps working until its preallocated files are full.
  if [ -n "$digest" ] && etcd_full; then fact ending "the disk of /var/lib/etcd is full, and etcd will soon exit"; fi
  fact ready "$ready"
  fact etcd "$members"
  fact manifests "$(compare_with_copies "$etc/manifests" "$own/manifests" $MANIFESTS)"
  [ ! -e "$own/reconfiguring" ] && [ -f "$own/kubeadm.yaml" ] && factf configuration <"$own/kubeadm.yaml"
  # From the live manifest: an upgrade that was killed has changed it before its copy.
  fact server_version "$(sed -n 's/.*image: .*:\(v.*\)/\1/p' "$etc/manifests/kube-apiserver.yaml" 2>/dev/null || :)"
  fact authorities "$(cd "$etc/pki" 2>/dev/null && sha256sum $AUTHORITY_FILES 2>/dev/null || :)"
  {
    for f in $SERVER_CERTIFICATES; do
      case $f in *.conf) certificate $f "$etc/$f" ;; *) certificate $f "$etc/pki/$f" ;; esac
    done
    [ ! -e "$etc/super-admin.conf" ] || certificate super-admin.conf "$etc/super-admin.conf"
  } | factf servers
  [ ! -e "$own/renewing" ] || fact renewing yes
}

# Reads the lines of `receive_files`. Fact `misled`: a server has started since one of the files was changed, and servers
# read most files only at start-up. As after a renewal, the file `renewing` stays until all servers have restarted.
receive_authorities() {
  on_node
  scratch
  latest=0
  for id in $(running "($(echo $STATIC_PODS | tr ' ' '|'))"); do
    start=$(date +%s -d "$(cri inspect --output go-template --template '{{ .status.startedAt }}' "$id")")
    [ "$start" -le "$latest" ] || latest=$start
  done
  while read -r mode path data && [ -n "$mode" ]; do
    printf '%s' "$data" | base64 -d >"$tmp/right"
    if cmp -s "$tmp/right" "$path"; then continue; fi
    if [ -e "$path" ] && [ "$(stat -c %Z "$path")" -le "$latest" ]; then
      touch "$own/renewing"
      fact misled yes
    fi
    put "$mode" "$path" <"$tmp/right"
  done
}

# `issue_kubeconfig FILE`: kubeadm keeps an existing kubeconfig, so it writes to an empty directory. The live file is
# replaced atomically: if a container started while it was missing, containerd would create a directory in its place.
issue_kubeconfig() {
  scratch
  kubeadm_step init phase kubeconfig "${1%.conf}" --kubeconfig-dir "$tmp" --config $TRANSIENT_CONFIG_FILE
  put 600 "$etc/$1" <"$tmp/$1"
}

recreate_kubeconfigs() {
  on_node
  receive_files
  own_server
  for name in $names; do
    progress "recreating $name"
    issue_kubeconfig "$name"
    case $name in admin.conf) ;; *) restart_pod "kube-${name%.conf}" ;; esac
  done
  rm -f $TRANSIENT_CONFIG_FILE
}

# Moves the files in from outside the directory: the kubelet must never see half a manifest, or two of them. A manifest
# whose saved copy is missing is accepted as it is, as on a node that has lost its entire membership record.
restore_manifests() {
  on_node
  # shellcheck disable=SC2174 # Its parent exists.
  mkdir -p -m 700 "$etc/manifests"
  for name in $MANIFESTS; do
    copy=$own/manifests/$name live=$etc/manifests/$name
    if [ ! -f "$copy" ] && [ -f "$live" ]; then put 600 "$copy" <"$live"; fi
    if cmp -s "$copy" "$live"; then continue; fi
    progress "restoring $name"
    cp "$copy" "$etc/.croft-$name"
    chmod 600 "$etc/.croft-$name"
    aside "$live"
    mv -fT "$etc/.croft-$name" "$live"
  done
}

# Fact `expired`: this host's etcd has a certificate that the other members refuse.
read_etcd_expiry() {
  on_node
  for name in peer server; do
    file=$etc/pki/etcd/$name.crt
    if [ -s "$file" ] && ! openssl x509 -checkend 0 -in "$file" >/dev/null 2>&1; then fact expired yes; break; fi
  done
}

# etcd reads its certificates anew for each connection, so this restarts nothing. The file `renewing` leaves the rest to
# this host's own update.
#
# See etcd.io, "Transport security model", section "Notes for TLS authentication"
renew_etcd_certificates() {
  on_node
  touch "$own/renewing"
  for name in peer server healthcheck-client; do
    kubeadm_step certs renew "etcd-$name" --config "$own/kubeadm.yaml"
  done
  # A member that was locked out needs a moment to reconnect. Without a quorum, it stays unhealthy for now.
  if is_running etcd; then await 15 etcd is_ready etcd 2>/dev/null || :; fi
}

# kubeadm's procedure for expired certificates: renews all of them with the CAs on this host, then restarts
# every static pod, since not all of them reload the files. Nothing here needs the API, so a cluster that was off until
# its certificates expired recovers as well. The file `renewing` stays until the last pod uses the new ones, so that the
# next preview shows a run that was killed in between.
#
# See kubernetes.io, "Certificate Management with kubeadm", sections "Manual certificate renewal" and "Kubelet client
# certificate rotation fails"
renew_certificates() {
  on_node
  receive_files
  touch "$own/renewing"
  step() { kubeadm_step "$@" --config $TRANSIENT_CONFIG_FILE; }
  progress "renewing certificates"
  # kubeadm keeps existing files, even one without a certificate (on which it then fails) or with another identity's.
  for f in $useless; do
    case $f in
      super-admin.conf) rm -f "$etc/$f" ;;
      *.conf) issue_kubeconfig "$f" ;;
      *.crt)
        aside "$etc/pki/$f"
        rm -f "$etc/pki/$f"
        ;;
    esac
  done
  # kubeadm renews only existing certificates, and fails on a certificate without its key or a key without its certificate.
  missing=
  for f in $SERVER_CERTIFICATES; do
    case $f in
      *.crt)
        [ -s "$etc/pki/$f" ] && [ -s "$etc/pki/${f%.crt}.key" ] && continue
        rm -f "$etc/pki/$f" "$etc/pki/${f%.crt}.key"
        missing=yes
        ;;
    esac
  done
  [ -z "$missing" ] || step init phase certs all
  step certs renew all
  if [ "$kubelet" = yes ]; then
    progress "renewing the kubelet's certificate"
    regenerate "$etc/kubelet.conf" step init phase kubeconfig kubelet
    rm -f $KUBELET_CERTIFICATE
    systemctl restart kubelet.service
    await 60 "the kubelet to use its new certificate" test -s $KUBELET_CERTIFICATE
    # Otherwise the kubeconfig would keep its embedded first certificate, which nothing renews.
    step init phase kubelet-finalize enable-client-cert-rotation
  fi
  own_server
  for pod in $STATIC_PODS; do restart_pod "$pod"; done
  rm -f $TRANSIENT_CONFIG_FILE "$own/renewing"
}

# Fact `fatal_error`: the error with which etcd exited, if it exited because of its data. An etcd that was stopped by a
# boot, a person or a full disk, or that waits for its peers, yields no fact.
#
# See etcd, server/etcdserver: "the member has been permanently removed", and raft's "tocommit is out of range"
read_fatal_error() {
  on_node
  if [ -z "$(running etcd)" ] && ! etcd_full; then
    id=$(cri ps --all --quiet --latest --name '^etcd$')
    [ -z "$id" ] || cri logs --tail 60 "$id" 2>&1 |
      grep -oE 'permanently removed from the cluster|raft log corrupted, truncated, or lost|crc mismatch|"level":"(panic|fatal)".*' |
      head -n 1 | cut -c1-200 | factf fatal_error
  fi
}

forget_member() {
  on_node
  use_admin_kubeconfig
  drop_member
  new_token
}

# Moves the data away instead of deleting them, in case somebody needs them. Only the latest are kept.
rejoin_etcd() {
  on_node
  receive_files
  rm -f "$etc/manifests/etcd.yaml"
  stopped_etcd() { [ -z "$(running etcd)" ]; }
  await 60 "etcd to stop" stopped_etcd
  # A kubelet that has etcd in crash-loop back-off, or that waits for an API server which waits for etcd, would not start
  # the new one for minutes. An API server that is started without etcd refuses connections.
  servers=$(running kube-apiserver)
  [ -z "$servers" ] || cri_stop 5 $servers >/dev/null
  systemctl restart kubelet.service
  if [ -d /var/lib/etcd/member ]; then
    rm -rf /var/lib/etcd.given-up
    mkdir -m 700 /var/lib/etcd.given-up
    mv /var/lib/etcd/member /var/lib/etcd.given-up/
  fi
  # Once there is a manifest kubeadm only waits for the member to become a voting one, with a short timeout.
  kubeadm_step join phase etcd-join --config $JOIN_FILE || [ -f "$etc/manifests/etcd.yaml" ]
  rm -f $JOIN_FILES
  cp "$etc/manifests/etcd.yaml" "$own/manifests/"
  # Resets the back-off of the API server, which has been crashing in the meantime.
  systemctl restart kubelet.service
}

# etcd refuses this until the learner has caught up, so the caller retries.
promote_learner() {
  on_node
  use_admin_kubeconfig
  ask_etcd "$local_etcd/v3/cluster/member/promote" "{\"ID\":\"$id\"}" >/dev/null || :
}
