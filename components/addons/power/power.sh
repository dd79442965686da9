. ../../kubernetes/live/pods/containers.sh
. ../../kubernetes/live/node/node.sh

# Gives the container $1 its pod's termination grace period, and at least a minute.
stop_container() {
  grace=$(cri inspect --output go-template \
    --template '{{ index .status.annotations "io.kubernetes.pod.terminationGracePeriod" }}' "$1")
  [ "$grace" -gt 60 ] || grace=60
  cri_stop "$grace" "$1"
}

end_writers() {
  systemctl stop kubelet.service 2>/dev/null || :
  for id in $(cri ps --quiet 2>/dev/null); do
    stop_container "$id" >/dev/null 2>&1 &
  done
  wait
  systemctl stop 'croft-cephfs-*.service' 'croft-disk-*.service' || :
  sync
}
