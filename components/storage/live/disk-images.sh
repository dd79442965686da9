# Runs in an existing Ceph container, whose librbd supports the admin key's type. The timeout is needed because librbd waits
# for unresponsive OSDs for ever.
run_image_task() {
  container=$(podman ps --quiet --filter 'name=^ceph-.*-(mon|mgr|osd|mds)-' | head -n 1)
  [ -n "$container" ] || { echo "no container of Ceph runs on this host" >&2; exit 4; }
  CROFT_ADMIN_KEY=$(sed -n 's/^[[:space:]]*key *= *//p' /etc/ceph/ceph.client.admin.keyring) \
    podman exec --env CROFT_ADMIN_KEY "$container" timeout "$seconds" python3 -c "$PROGRAM" "$task" "$pool" "$disk" "$size"
}
