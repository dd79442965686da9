# The kubelet's files and its service.

. ../../../../provider/systemd.sh
. ../../../../provider/waiting.sh
. ./node.sh

# `compare_with_copies LIVE COPIES NAME...`: compares files in the folder LIVE with copies that were taken when kubeadm had
# just created them. Prints what is wrong; nothing if they are equal.
compare_with_copies() {
  live=$1 copies=$2 faults=
  shift 2
  for name in "$@"; do
    if [ ! -f "$live/$name" ]; then faults="$faults, $name is missing"
    elif [ ! -f "$copies/$name" ]; then faults="$faults, $name has no copy to compare with"
    elif ! cmp -s "$live/$name" "$copies/$name"; then faults="$faults, $name was edited"
    fi
  done
  printf '%s' "${faults#, }"
}

# Prints files from which the kubelet starts pods that are not a control plane's, one path per line. It reads all files
# that do not begin with a dot, whatever their extension: an editor's backup copy is a pod too.
foreign_pods() {
  for file in "$etc"/manifests/*; do
    for name in $MANIFESTS; do [ "${file##*/}" != "$name" ] || continue 2; done
    [ ! -f "$file" ] || echo "$file"
  done
}

# Copies what kubeadm has just created for the kubelet, so that reads can compare.
keep_kubelet() {
  for name in $KUBELET_FILES; do put 600 "$own/kubelet/$name" <"/var/lib/kubelet/$name"; done
}

# Fact `kubelet_files`: what is wrong with them, nothing if they are unchanged.
read_kubelet_files() {
  fact kubelet_files "$(compare_with_copies /var/lib/kubelet "$own/kubelet" $KUBELET_FILES)"
  fact foreign_pods "$(foreign_pods)"
}

# Restores the copies, and moves foreign pods' files to where the kubelet ignores them but their owner can find them. A
# node that joined before there were copies gets its configuration from the cluster; its flags stay as they are, since
# they are recorded nowhere else.
restore_kubelet() {
  if [ ! -f "$own/kubelet/${KUBELET_FILES##* }" ]; then
    kubeadm_step upgrade node phase kubelet-config
    keep_kubelet
  fi
  for name in $KUBELET_FILES; do put 644 "/var/lib/kubelet/$name" <"$own/kubelet/$name"; done
  # shellcheck disable=SC2174 # Its parent exists.
  mkdir -p -m 700 "$etc/manifests.off"
  foreign_pods | while IFS= read -r file; do mv -fT -- "$file" "$etc/manifests.off/${file##*/}"; done
  rmdir --ignore-fail-on-non-empty "$etc/manifests.off"
}

# Writes the unit from the variable `unit`, and removes its drop-ins.
kubelet_unit() {
  find_drop_ins kubelet.service
  rm -f $drop_ins
  printf '%s' "$unit" | put 644 /etc/systemd/system/kubelet.service
  systemctl daemon-reload
  systemctl -q enable kubelet.service
}

# Fact `kubelet`: "enabled, active", or what systemd reports instead. A crash-looping kubelet is active now and then, so
# after an automatic restart it must first stay up for a while. `$ended` is then a sentence with its last log lines. Fact
# `permanent_failure`: it has exited several times.
read_kubelet_service() {
  SubState='' MainPID=0 NRestarts=0 ExecMainStartTimestampMonotonic=0 ended=
  eval "$(systemctl show -p SubState,MainPID,NRestarts,ExecMainStartTimestampMonotonic kubelet.service)"
  state=$(systemctl is-active kubelet.service || :)
  read -r uptime _ </proc/uptime
  if [ "$state" = active ] && [ "$NRestarts" -gt 0 ] &&
    [ $((${uptime%%.*} - ExecMainStartTimestampMonotonic / 1000000)) -lt 20 ]
  then state=activating SubState=just-restarted; fi
  [ "$state" != active ] || state=$state$(stopped "$MainPID" && echo ", stopped by a signal")$(wrong_kubelet_name)
  fact kubelet "$(systemctl is-enabled kubelet.service 2>/dev/null || :), $state"
  case $SubState in
    just-restarted | auto-restart* | failed) ended="the kubelet does not run: $(last_log_lines kubelet.service)" ;;
  esac
  case $SubState in
    # After this many exits in a row, waiting for it is pointless.
    auto-restart* | failed) [ "$NRestarts" -lt 3 ] || fact permanent_failure yes ;;
  esac
}

# The kubelet takes the host's name when it starts, and keeps it. The journal has the name of that moment with its first line.
wrong_kubelet_name() {
  invocation=$(systemctl show -P InvocationID kubelet.service)
  name=$(journalctl -q -o cat --output-fields _HOSTNAME "_SYSTEMD_INVOCATION_ID=$invocation" 2>/dev/null | head -n 1 | tr '[:upper:]' '[:lower:]')
  [ "${name:-$node}" = "$node" ] || echo ", started under the name $name"
}

# Restarts the kubelet, and waits until it has read its files, or has exited because of them.
restart_kubelet() {
  systemctl reset-failed kubelet.service 2>/dev/null || :
  systemctl restart kubelet.service
  await 30 "the kubelet" kubelet_settled 2>/dev/null || :
}

kubelet_settled() { ! systemctl -q is-active kubelet.service || kubelet_healthy; }

kubelet_healthy() { curl -sf --max-time 2 http://localhost:10248/healthz >/dev/null; }

# The kubelet records the resources allocated to its pods in checkpoint files, and does not start if it cannot read one.
# This moves aside the file that its last log lines name. Pods keep running.
drop_checkpoint() {
  file=$(last_log_lines kubelet.service | sed -n 's/.*checkpoint file [\\"]*\([^\\"]*\).*/\1/p')
  if [ -f "$file" ]; then
    progress "moving $file to $file.damaged"
    mv -fT -- "$file" "$file.damaged"
  fi
}
