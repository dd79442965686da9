. ../../../../provider/waiting.sh
. ../../../kubernetes/live/node/node.sh

# Facts `object_cache` and `page_cache`, if the unit's process is a ceph-fuse that was started without the option against it.
read_remount() {
  command_line=$(tr '\000' ' ' 2>/dev/null <"/proc/$(systemctl show -P MainPID "$unit")/cmdline")
  case $command_line in *ceph-fuse*) ;; *) return 0 ;; esac
  case $command_line in *" $NO_OBJECT_CACHE "*) ;; *) fact object_cache yes ;; esac
  case $command_line in *" $NO_INVALIDATE_CALLBACK "*) ;; *) fact page_cache yes ;; esac
}

drops_pages() {
  pid=$(systemctl show -P MainPID "$unit")
  [ "$(python3 -c "$READ_OPTION" /run/ceph/ceph-client.*."$pid".*.asok "$INVALIDATE_CALLBACK" 2>/dev/null)" = false ]
}

await_option() {
  await 60 "ceph-fuse to get $INVALIDATE_CALLBACK = false from the monitors" drops_pages
}

is_mounted() { within 5 findmnt --mountpoint "$mount" >/dev/null && within 5 find "$mount" -maxdepth 1 -mindepth 1 -quit; }

# A backup or restore of a release on this host has the mount open. Holds their lock until the script ends.
await_backups() {
  [ -e "$RELEASES_LOCK" ] || return 0
  progress "waiting for backups of releases"
  exec 9<"$RELEASES_LOCK"
  flock 9
}

remount() {
  set -e
  await_backups
  progress "mounting $mount again"
  within 60 sync -f "$mount" || :
  systemctl restart "$unit"
  await 120 "$mount to be mounted" is_mounted
}

count_unready() {
  kubectl_with_timeout get pods -A --field-selector status.phase!=Failed,status.phase!=Succeeded \
    -o 'jsonpath={range .items[*]}{.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' | grep -vc True || :
}

read_unready() {
  on_node
  use_admin_kubeconfig
  fact unready "$(count_unready)"
}

has_recovered() { [ "$(count_unready)" -le "$unready" ]; }

# So that the next drain does not evict what is still starting. A pod that stays broken must not block the other hosts.
await_pods() {
  on_node
  use_admin_kubeconfig
  progress "waiting for the evicted pods"
  await 180 "the evicted pods" has_recovered || :
}
