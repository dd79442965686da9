. ../../../../provider/waiting.sh
. ../../live/membership/membership.sh

create_token() {
  on_node
  new_token
}

# Makes the kubelet request a first certificate again. If it gets none, the old one is put back.
renew_certificate() {
  on_node
  receive_files
  current=$KUBELET_CERTIFICATE
  old=$(readlink "$current" || :)
  mv -f "$etc/kubelet.conf" "$etc/kubelet.conf.old" 2>/dev/null || :
  rm -f "$current"
  systemctl restart kubelet.service
  if ! await 120 "the API to issue a kubelet certificate" test -s "$current"; then
    if [ -n "$old" ]; then ln -sfn "$old" "$current"; fi
    mv -f "$etc/kubelet.conf.old" "$etc/kubelet.conf"
    rm -f $BOOTSTRAP_FILE
    systemctl restart kubelet.service
    exit 1
  fi
  rm -f $BOOTSTRAP_FILE "$etc/kubelet.conf.old"
}
