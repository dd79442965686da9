# Taking a host out, and seeing that it is back.

. ../../components/addons/power/power.sh
. ../../components/kubernetes/live/etcd/etcd.sh

# Runs until it is stopped.
keep_lock() {
  exec 9>>"$LOCK"
  flock --wait 2 9 || exit "$TAKEN"
  progress locked
  sleep infinity
}

write_note() { printf '%s' "$degraded" | put 0644 "$NOTE"; }

remove_note() { rm -f "$NOTE"; }

# A shutdown may end the mesh first, and the others would wait for timeouts. This way, each daemon leaves its cluster cleanly.
stop_daemons() {
  # Time for the answer to `begin_restart`.
  sleep 2
  systemctl stop croft-address.service
  systemctl stop kubelet.service
  # It has no data, and would wait a minute for its watchers.
  for id in $(running kube-apiserver); do cri_stop 5 "$id"; done
  end_writers
  systemctl stop 'ceph-*@mds.*' 'ceph-*@rgw.*' 'ceph-*@mgr.*'
  systemctl stop 'ceph-*@osd.*'
  systemctl stop 'ceph-*@mon.*'
}

# One unit stops the daemons and reboots the host, so that a killed run cannot leave it between the two.
begin_restart() {
  printf '%s' "$stop_script" >"$REBOOT_SCRIPT" &&
    systemd-run --quiet --collect --unit=croft-restart -p RuntimeMaxSec=$((240 + stop_seconds)) \
      -p ExecStopPost='/bin/systemctl --no-block reboot' /bin/sh "$REBOOT_SCRIPT" && return
  rm -f "$REBOOT_SCRIPT"
  return 1
}

has_restarted() { [ ! -e "$REBOOT_SCRIPT" ]; }
