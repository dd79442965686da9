# Prints, without needing root: the number of CPUs, the free KiB for container images, "lvm" or "other", and the device that has them.
capacity() {
  images=/var/lib/containerd
  [ -d "$images" ] || images=/var/lib
  device=$(findmnt -nvro SOURCE -T "$images" 2>/dev/null | tail -n 1)
  [ "$(lsblk -ndro TYPE "$device" 2>/dev/null)" = lvm ] && device="lvm $device" || device="other $device"
  echo "$(getconf _NPROCESSORS_ONLN) $(df -Pk "$images" | awk 'NR == 2 { print $4 }') $device"
}

is_cluster_node() { [ -s /var/lib/croft/kubernetes/member ]; }
