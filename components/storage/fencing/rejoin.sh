# A node's own side of its fence. croft_fencing/fence.py describes the stages. $node is its name, and $unit mounts $mount.

. ../live/dead-mounts.sh

# `own_node CURL_ARGUMENT...`: a request about this node, to the kubelet's server and with its credentials.
own_node() {
  curl -sf --noproxy '*' --max-time 8 --cacert /etc/kubernetes/pki/ca.crt --cert "$KUBELET_CERTIFICATE" "$@" \
    "$(sed -n 's/^ *server: //p' /etc/kubernetes/kubelet.conf)/api/v1/nodes/$node?pretty=false"
}

# Prints the stage, or `none`. Fails if the API does not answer.
fence_stage() {
  object=''
  [ ! -e /etc/kubernetes/kubelet.conf ] || object=$(own_node) || return 1
  printf '%s\n' "$object" | sed -n 's|.*"croft\.internal/fence":"\([a-z]*\)".*|\1|p' | grep . || echo none
}

# `report_stage OLD NEW`: fails if the stage has changed meanwhile.
report_stage() {
  field='"path": "/metadata/annotations/croft.internal~1fence"'
  own_node -o /dev/null -X PATCH -H 'Content-Type: application/json-patch+json' \
    -d "[{\"op\": \"test\", $field, \"value\": \"$1\"}, {\"op\": \"replace\", $field, \"value\": \"$2\"}]"
}

containers_in() { cri ps --quiet --label "io.kubernetes.pod.namespace=$1"; }

# `kill_containers IDS`: fails if one of them still runs.
kill_containers() {
  [ -n "$1" ] || return 0
  for id in $1; do cri --timeout 30s stop --timeout 0 "$id" >/dev/null 2>&1 || :; done
  all=$(cri ps --quiet) && ! printf '%s\n' "$all" | grep -qxF "$1"
}

# Stops all containers but those of the cluster itself.
stop_applications() {
  systemctl --quiet is-active containerd.service || return 0
  # It would restart them. A new kubelet knows only the pods that the API has for it now.
  systemctl try-restart kubelet.service 2>/dev/null || :
  all=$(cri ps --quiet) && spared=$(containers_in kube-system && containers_in kube-flannel) || return 1
  kill_containers "$(printf '%s\n' "$all" | grep -vxF "$spared")"
}

# Fails unless the mount and the old containers are gone.
stop_old_writers() {
  stop_applications && stopped=yes || stopped=no
  # Wakes the processes that are waiting for the mount, which could not be killed otherwise.
  timeout 10 umount --force --no-canonicalize "$mount" 2>/dev/null || :
  systemctl stop "$unit" 2>/dev/null || :
  kill_containers "$(lost_containers)" && { [ "$stopped" = yes ] || stop_applications; } && return
  echo "containers from before the fence cannot be stopped; reboot $node" >&2
  return 1
}
