# Whoever watches the cluster waits for revisions after the last one that it has seen, and the snapshot's are lower: it would
# see no change until etcd has counted that far again.
[ -n "$(member)" ] || exit 0
progress "restarting what watches the cluster"
containers=$(cri ps --quiet)
stopping=
for container in $containers; do
  cri inspect "$container" | grep -q /secrets/kubernetes.io/serviceaccount || continue
  cri stop --timeout 30 "$container" >/dev/null &
  stopping="$stopping $!"
done
failed=0
for one in $stopping; do wait "$one" || failed=1; done
# It starts them again. That of a control plane is new already, or stays stopped until its host joins again.
[ "$control_plane" = yes ] || systemctl restart kubelet.service
exit $failed
