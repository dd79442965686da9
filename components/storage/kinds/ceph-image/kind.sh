# Prints the digests of the image with this name (of its manifest list and its own manifest); exits with 1 if it is missing.
read_image() {
  # The host may have a new machine.
  command -v podman >/dev/null || exit 1
  getent group "$CEPH_ID" >/dev/null || fact user "no group $CEPH_ID"
  getent passwd "$CEPH_ID" >/dev/null || fact user "no user $CEPH_ID"
  list=$(timeout 15 podman image inspect --format '{{range .RepoDigests}}{{println .}}{{end}}' "$reference") || {
    timeout 15 podman image exists "$reference" && exit 2
    exit
  }
  printf '%s\n' "$list" | sed -n 's/.*@sha256://p'
}

pull_image() {
  by_digest=${reference%:*}@sha256:$digest
  podman pull --quiet "$by_digest" >/dev/null && podman tag "$by_digest" "$reference"
}

# cephadm's start scripts call `install -o 167 -g 167`, and Ubuntu 26.04's `install` refuses numbers without a name. Any
# name will do, except that "ceph" belongs to Debian's packages, with another number.
add_user() {
  set -e
  getent group $CEPH_ID >/dev/null || groupadd --system --gid $CEPH_ID croft-ceph
  getent passwd $CEPH_ID >/dev/null ||
    useradd --system --uid $CEPH_ID --gid $CEPH_ID --home-dir /nonexistent --shell /usr/sbin/nologin croft-ceph
}

read_cpu_flags() { fact flags "$(sed -n '/^flags/ { s/.*: //p; q; }' /proc/cpuinfo)"; }
