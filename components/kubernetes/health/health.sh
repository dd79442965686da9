# The probes of the health check.

. ../live/etcd/etcd.sh
. ../live/node/node-read.sh

# The fact `$listing`: what `kubectl get $objects` prints in the format `$output`.
report_listing() {
  on_node
  own_server
  found=$(timeout "$seconds" kubectl --server "https://$server" get $objects -o "$output")
  fact "$listing" "$found"
}

report_api() {
  on_node
  own_server
  reply=$(ask /readyz)
  case $reply in ok*) fact ready yes ;; esac
}

report_etcd() {
  on_node
  etcd_timeout=$seconds
  health=$(ask_etcd "$local_etcd/health") || { code=$?; report_etcd_damage; return "$code"; }
  fact health "$health"
}

# Fact `damaged`, if etcd's last start has ended at its database or its write-ahead log.
report_etcd_damage() {
  log=$(ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log 2>/dev/null | head -n 1)
  if tail -n 100 "$log" 2>/dev/null | grep -qE '(panic|fatal).*(invalid database|checksum error|crc mismatch|freepages|invalid freelist|failed to recover|failed to read WAL)'; then
    fact damaged yes
  fi
}

report_certificates() {
  on_node
  {
    certificate kubelet "$KUBELET_CERTIFICATE"
    for file in "$etc"/pki/*.crt "$etc"/pki/etcd/*.crt "$etc/admin.conf" "$etc/controller-manager.conf" "$etc/scheduler.conf"; do
      name=${file#"$etc/"}
      # Without the ending, which would have each key read.
      [ ! -f "$file" ] || certificate "${name%.crt}" "$file"
    done
  } | factf certificates
}
