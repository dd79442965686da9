# Prints the local address of each listening TCP socket in the network of the container $id, as proc_net_tcp(5) has it.
list_listeners() {
  pid=$(cat "/run/containerd/io.containerd.runtime.v2.task/k8s.io/$id/init.pid") || return
  cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null | awk '$4 == "0A" { print $2 }'
}
