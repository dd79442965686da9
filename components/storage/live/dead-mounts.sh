# Containers that have outlived the CephFS mount of their host.

. ../../kubernetes/live/pods/containers.sh

# IDs of containers, one per line, that hold a CephFS mount which the host itself no longer has. A pod keeps the mount
# that was there when it started; only a restart of its container gives it another.
lost_containers() {
  grep -sE ' - (ceph|fuse\.ceph[^ ]*) ' /proc/1/mountinfo /proc/[0-9]*/mountinfo |
    awk '{ split($1, at, "/") } at[3] == 1 { known[$3] = 1; next } !($3 in known) { print at[3] }' | sort -u |
    while read -r pid; do
      grep -soE 'kubepods.*[0-9a-f]{64}' "/proc/$pid/cgroup" | head -n 1 | tail -c 65
    done | sort -u
}

# The pods of these containers, as "NAMESPACE/NAME".
lost_pods() {
  for id in $(lost_containers); do
    cri inspect --output go-template --template \
      '{{ index .status.labels "io.kubernetes.pod.namespace" }}/{{ index .status.labels "io.kubernetes.pod.name" }}' \
      "$id" 2>/dev/null && echo
  done
}
