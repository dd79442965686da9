. ../../../../provider/waiting.sh

# Without the mount, the directory would be created on the host's own disk, and later be hidden by the mount.
require_mount() {
  type=$(within 4 findmnt --noheadings --output FSTYPE --mountpoint "$mount" | tail -n 1)
  case "$type" in
    ceph|fuse.ceph*) ;;
    *) echo "$mount is not mounted here" >&2; exit 5 ;;
  esac
}

# Only "No such file" means missing: a client that is cut off from its servers reports another error, or nothing at all.
read_directory() {
  require_mount
  found=$(within 4 sh -c 'LC_ALL=C stat --format "%u %g %a" "$1" 2>&1' - "$mount/$path")
  case "$?:$found" in
    0:*) printf '%s\n' "$found" ;;
    *": No such file or directory"|*": Not a directory") ;;
    *) echo "$mount does not answer" >&2; exit 6 ;;
  esac
}

# A stricter mode is kept: the owner may have closed the directory to others (PostgreSQL insists on 0700).
apply_directory() {
  require_mount
  set -e
  mkdir -p "$mount/$path"
  chown "$owner:$owner" "$mount/$path"
  [ $((0$(stat --format %a "$mount/$path") & 0722)) -eq $((0700)) ] || chmod 0755 "$mount/$path"
}
