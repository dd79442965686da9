# Repairs that every node may need.

. ../network/cni.sh
. ./kubelet.sh
. ../membership/membership.sh
. ./node-read.sh
. ./node.sh

start_kubelet() {
  on_node
  kubelet_unit
  drop_checkpoint
  restart_kubelet
}

restore_kubelet_files() {
  on_node
  restore_kubelet
  restart_kubelet
}

put_kubelet_conf() {
  on_node
  printf '%s' "$text" | put 600 "$etc/$KUBELET_CONF"
  restart_kubelet
}

restore_record() {
  on_node
  if [ ! -f "$own/member" ] && [ "$(member)" = "$digest" ]; then record_member "$digest"; fi
}

# Two passes: once nothing is writable by others, the files that are still too open are keys that others can read.
restrict_permissions() {
  on_node
  too_open -exec chown root:root {} + -exec chmod go-w {} +
  too_open -exec chmod go= {} +
}

restore_network() {
  on_node
  write_cni
}
