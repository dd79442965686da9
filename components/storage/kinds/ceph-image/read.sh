getent group "$CEPH_ID" >/dev/null || fact user "no group $CEPH_ID"
getent passwd "$CEPH_ID" >/dev/null || fact user "no user $CEPH_ID"
list=$(timeout 15 podman image inspect --format '{{range .RepoDigests}}{{println .}}{{end}}' "$reference") || {
  timeout 15 podman image exists "$reference" && exit 2
  exit
}
printf '%s\n' "$list" | sed -n 's/.*@sha256://p'
