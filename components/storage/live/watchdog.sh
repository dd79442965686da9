# Keeps the CephFS at $mount usable for pods, without the workstation. $unit mounts it.

. ./dead-mounts.sh

# Prints the mount's device number, which changes with each new mount; nothing if it is not mounted.
mount_device() { awk -v place="$mount" '$5 == place { device = $3 } END { print device }' /proc/1/mountinfo; }

# While Ceph is unavailable, `find` blocks, and so the watchdog waits as the pods do. It fails only if the servers have evicted
# this client, as after five minutes without a network. Such a mount never recovers.
watch_mount() {
  checked='' failures=0
  while sleep 10; do
    device=$(mount_device)
    if [ -z "$device" ]; then
      failures=0
    elif ! find "$mount" -mindepth 1 -maxdepth 1 -quit; then
      failures=$((failures + 1))
      [ "$failures" -ge 2 ] || continue
      echo "mounting $mount again"
      systemctl try-restart "$unit"
      failures=0
    elif failures=0 && [ "$device" != "$checked" ]; then
      lost=$(lost_containers)
      [ -n "$lost" ] || checked=$device
      for id in $lost; do
        echo "restarting the container $id, which has a dead mount"
        cri stop --timeout 10 "$id" >/dev/null &
      done
      wait
    fi
  done
}
