# Keeps the CephFS at $mount usable for pods, without the workstation. $unit mounts it.

. ../../../provider/waiting.sh
. ../fencing/rejoin.sh

# Prints the mount's device number, which changes with each new mount; nothing if it is not mounted.
mount_device() { awk -v place="$mount" '$5 == place { device = $3 } END { print device }' /proc/1/mountinfo; }

# While Ceph is unavailable, `find` blocks, and so the watchdog waits as the pods do. It fails only if the servers have evicted
# this client, as after five minutes without a network. Such a mount never recovers. It is replaced only if the API says that
# the node has no fence, since its pods may be running elsewhere.
watch_mount() {
  checked='' failures=0
  while sleep 10; do
    device=$(mount_device)
    if [ -z "$device" ]; then
      failures=0
    elif ! find "$mount" -mindepth 1 -maxdepth 1 -quit; then
      failures=$((failures + 1))
      [ "$failures" -ge 2 ] || continue
      if ! stage=$(fence_stage) && [ "$failures" = 3 ]; then
        # Its reverse proxy would go on sending a share of all requests to the old pods.
        echo "Ceph has evicted this host, and the API does not answer: stopping its applications"
        stop_applications
      fi
      [ "$stage" = none ] || continue
      echo "mounting $mount again"
      systemctl try-restart "$unit"
      failures=0
    elif failures=0 && [ "$device" != "$checked" ]; then
      lost=$(lost_containers)
      [ -n "$lost" ] || checked=$device
      [ -n "$lost" ] && [ "$(fence_stage)" = none ] || continue
      # In a subshell, since `wait` would otherwise also wait for the watcher of the fence, which never ends.
      (
        for id in $lost; do
          echo "restarting the container $id, which has a dead mount"
          cri stop --timeout 10 "$id" >/dev/null &
        done
        wait
      )
    fi
  done
}

is_usable() { [ -n "$(mount_device)" ] && find "$mount" -mindepth 1 -maxdepth 1 -quit; }

# A process of its own, since the other one may be blocked in the old mount.
watch_fence() {
  while sleep 10; do
    case $(fence_stage) in
      blocked)
        echo "this host was fenced: stopping its old containers"
        stop_old_writers && report_stage blocked stopped
        ;;
      unblocked)
        echo "the fence is lifted: mounting $mount again"
        systemctl restart "$unit" && await 60 "$mount" is_usable && report_stage unblocked mounted
        ;;
    esac
  done
}
