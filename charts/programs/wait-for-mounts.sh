# Prints "MOUNT_POINT<tab>FOLDER" for each folder among the arguments that lies on a filesystem which /etc/fstab lists but which is
# not mounted. With WAIT set, it repeats until there is none. It runs with the host's own programs: for a pod in a chroot, and for
# previews and `croft status` over SSH.
unmounted() {
  for folder; do
    # This follows symbolic links, and triggers an automount.
    real=$(readlink -m -- "$folder/.croft")
    LC_ALL=C.UTF-8 findmnt --fstab --noheadings --list --output TARGET | while IFS= read -r target; do
      target=${target%/}
      case $real in "${target:-none}"/*) ;; *) continue ;; esac
      findmnt --noheadings --output FSTYPE --mountpoint "$target" | grep -qvx autofs ||
        printf '%s\t%s\n' "$target" "$folder"
    done
  done
}

while missing=$(unmounted "$@") && [ -n "$missing" ]; do
  [ -z "${WAIT:-}" ] || echo "waiting for the host to mount a filesystem of /etc/fstab:"
  printf '%s\n' "$missing"
  [ -n "${WAIT:-}" ] || break
  sleep 5
done
