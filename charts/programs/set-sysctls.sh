# Sets kernel parameters in the pod's namespaces. The arguments are pairs of a name and a value.
set -eu
while [ $# -gt 0 ]; do
  if ! printf '%s\n' "$2" >"/proc/sys/$(printf %s "$1" | tr . /)"; then
    echo "the kernel does not accept $1=$2 in a pod; correct or remove it in the container's sysctls" >&2
    exit 1
  fi
  shift 2
done
