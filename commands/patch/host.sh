# Taking a host out, and seeing that it is back.

. ../../components/power/power.sh
. ../../components/kubernetes/live/etcd/etcd.sh
. ../../provider/waiting.sh

# Its existence also says that the host has yet to go down, since a start empties /run.
last_steps=/run/croft-restart.sh

# Runs until it is stopped.
keep_lock() {
  exec 9>>/run/croft-patch.lock
  flock --wait 2 9 || exit "$TAKEN"
  progress locked
  sleep infinity
}

write_note() { printf '%s' "$ailing" | put 0644 "$NOTE"; }

remove_note() { rm -f "$NOTE"; }

# A shutdown may end the mesh first, and the others would wait for time limits. This way, each program takes its leave.
take_leave() {
  # Time for the answer to `begin_restart`.
  sleep 2
  systemctl stop croft-address.service
  systemctl stop kubelet.service
  # It has no data, and would wait a minute for its watchers.
  for id in $(running kube-apiserver); do cri stop --timeout 5 "$id"; done
  end_writers
  systemctl stop 'ceph-*@mds.*' 'ceph-*@rgw.*' 'ceph-*@mgr.*'
  systemctl stop 'ceph-*@osd.*'
  systemctl stop 'ceph-*@mon.*'
}

# One unit stops the programs and restarts the host, so that a killed run cannot leave it between the two.
begin_restart() {
  printf '%s' "$leave" >"$last_steps" &&
    systemd-run --quiet --collect --unit=croft-restart -p RuntimeMaxSec=$((240 + stop_seconds)) \
      -p ExecStopPost='/bin/systemctl --no-block reboot' /bin/sh "$last_steps" && return
  rm -f "$last_steps"
  return 1
}

has_restarted() { [ ! -e "$last_steps" ]; }

# Facts `lacking` and `ailing`, a sentence on each line; whole.ts has the difference.
examine_host() {
  on_node
  set +e
  {
    has_restarted || echo "is about to restart"
    for unit in $units; do systemctl --quiet is-active "$unit" || echo "$unit does not run"; done
    for folder in $mounts; do within 5 mountpoint -q "$folder/." || echo "$folder is not mounted"; done
    # After a quick restart, the cluster still has the node's old status. This file is written by a pod of the new start.
    [ "$is_node" = no ] || [ -e "$SUBNET_FILE" ] || echo "the pods' network is not up"
    if [ "$is_control_plane" = yes ]; then
      ask_etcd "$local_etcd/health" | grep -q '"health":"true"' || echo "etcd is not healthy"
      own_server
      case $(ask /readyz) in ok*) ;; *) echo "the API server is not ready" ;; esac
    fi
  } | factf lacking
  {
    systemctl list-units --type=service --state=failed,activating --plain --no-legend | while read -r unit _; do
      [ ! -h "/etc/systemd/system/multi-user.target.wants/$unit" ] || echo "$unit does not run"
    done
    if command -v ping >/dev/null; then
      for other in $others; do
        { ping -c 1 -w 3 "${other#*=}" >/dev/null 2>&1 || echo "does not reach ${other%=*} in the mesh"; } &
      done
      wait
    fi
  } | factf ailing
}

# A line for each node and pod: kind, name, "True" if ready; then namespace, stem of the name, owner's kind, phase and node.
examine_cluster() {
  on_node
  own_server
  row='{.kind},{.metadata.name},{.status.conditions[?(@.type=="Ready")].status},{.metadata.namespace}'
  row=$row',{.metadata.generateName},{.metadata.ownerReferences[0].kind},{.status.phase},{.spec.nodeName}'
  bounded get nodes,pods --all-namespaces -o "jsonpath={range .items[*]}$row{\"\\n\"}{end}"
}
