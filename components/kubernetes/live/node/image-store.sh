use_store() {
  export PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
  limit='' root=/var/lib/containerd pinned=io.cri-containerd.pinned=pinned
}

# `store ARGUMENTS`: `ctr images` in the kubelet's namespace. Callers that cannot wait set `$limit`.
store() { ctr --connect-timeout 5s $limit --namespace k8s.io images "$@"; }

# Turns the list of `store` into lines "REFERENCE SHA256 pinned" (or "loose").
remembered() {
  awk -v pinned="$pinned" 'NR > 1 { sub(/^sha256:/, "", $3); print $1, $3, ($NF ~ pinned ? "pinned" : "loose") }'
}

# Drops lines whose content is missing on disk, which containerd notices only when it starts again.
#
# See containerd docs/namespaces.md, docs/content-flow.md
kept() {
  [ -e "$root/io.containerd.metadata.v1.bolt/meta.db" ] || return 0
  [ -d "$root/io.containerd.snapshotter.v1.overlayfs/snapshots" ] || return 0
  while read -r reference digest kept; do
    if [ -e "$root/io.containerd.content.v1.content/blobs/sha256/$digest" ]; then echo "$reference $digest $kept"; fi
  done
}
