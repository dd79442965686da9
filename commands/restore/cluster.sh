. ../../components/data/backups/live/failures.sh
. ../../components/kubernetes/live/node/static-pods.sh

# Into a folder of its own, so that no file of a later snapshot is among its files.
fetch_snapshot() {
  use_borg
  set -eu
  progress "fetching the snapshot"
  rm -rf "$FETCHED"
  mkdir -m 0700 "$FETCHED"
  cd "$FETCHED"
  read_borg extract "$repository::$archive" "${BACKUP_HOME#/}/cluster"
  snapshot=.$BACKUP_HOME/cluster/etcd.db
  # The last 32 bytes are the SHA-256 of the others.
  [ "$(head -c -32 "$snapshot" | sha256sum | cut -c1-64)" = "$(tail -c 32 "$snapshot" | od -An -v -tx1 | tr -d ' \n')" ] ||
    { echo "the snapshot does not match its checksum" >&2; exit 1; }
}

stop_control_plane() {
  on_node
  progress "stopping the control plane"
  systemctl stop kubelet.service
  servers=$(running '(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)')
  [ -z "$servers" ] || cri_stop 30 $servers >/dev/null
  # Members that still had the newer data would carry on without this one.
  if [ -d /var/lib/etcd/member ]; then
    mkdir -p /var/lib/etcd.before-restore
    chmod 0700 /var/lib/etcd.before-restore
    # A second attempt must not overwrite what the first one saved.
    mv -T --backup=numbered /var/lib/etcd/member /var/lib/etcd.before-restore/member
  fi
}

start_cluster() {
  on_node
  use_borg
  cd /
  # Keep the files that the host still has: they are as new as its certificates.
  [ -f "$etc/pki/ca.key" ] && [ -f "$etc/manifests/etcd.yaml" ] ||
    read_borg extract "$repository::$archive" "${etc#/}" "${own#/}"
  data=/var/lib/etcd/member kept=$FETCHED$BACKUP_HOME/cluster
  mkdir -p "$data/snap"
  chmod 0700 /var/lib/etcd "$data" "$data/snap"
  cp -r "$kept/wal" "$data/"
  for file in "$kept"/*.snap; do [ ! -f "$file" ] || cp "$file" "$data/snap/"; done
  head -c -32 "$kept/etcd.db" >"$data/snap/db"
  rm -r "$FETCHED"

  # Started with this flag, etcd forgets the other members. It would do so at every start, so the flag is used only once.
  flag=--force-new-cluster manifest=$etc/manifests/etcd.yaml
  scratch
  sed "/^ *- $flag\$/d" "$manifest" >"$tmp/etcd.yaml"
  sed "s/^\( *\)- etcd\$/&\n\1- $flag/" "$tmp/etcd.yaml" | put 0600 "$manifest"
  progress "starting etcd alone"
  systemctl start kubelet.service
  await_pod etcd is_ready
  systemctl stop kubelet.service
  servers=$(running '(etcd|kube-apiserver)')
  cri_stop 30 $servers >/dev/null
  put 0600 "$manifest" <"$tmp/etcd.yaml"
  progress "starting the cluster"
  systemctl start kubelet.service
  await_pod etcd is_ready
  own_server
  await_pod kube-apiserver is_ready
  # The snapshot has an older configuration for joins, perhaps without the encryption key. The next run uploads the present one.
  put 600 "$own/reconfiguring" </dev/null
}

restart_watchers() {
  on_node
  # A watch waits for revisions after the last one that it has seen, and the snapshot's are lower: it would see no change
  # until etcd has reached that revision again.
  [ -n "$(member)" ] || exit 0
  progress "restarting what watches the cluster"
  containers=$(cri ps --quiet)
  stopping=
  for container in $containers; do
    cri inspect "$container" | grep -q /secrets/kubernetes.io/serviceaccount || continue
    cri_stop 30 "$container" >/dev/null &
    stopping="$stopping $!"
  done
  failed=0
  for one in $stopping; do wait "$one" || failed=1; done
  # The kubelet starts them again. A control plane's has already restarted, or stays stopped until its host rejoins.
  [ "$control_plane" = yes ] || systemctl restart kubelet.service
  exit $failed
}
