# Runs keepalived on the interface that is in the network of `$1`, which only the host itself knows.
set -eu
# A host may be there by cable and by Wi-Fi: of the most specific network, the connected one with the lowest metric counts.
interface=$(ip -o -4 route show table main scope link to match "$1" | awk '$1 != "default" {
  bits = split($1, network, "/") == 2 ? network[2] : 32; metric = 0; down = 0
  for (i = 2; i <= NF; i++) {
    if ($i == "dev") device = $(i + 1)
    if ($i == "metric") metric = $(i + 1)
    if ($i == "linkdown") down = 1
  }
  print down, bits, metric, device
}' | sort -k1,1n -k2,2nr -k3,3n | awk 'NR == 1 { print $4 }')
if [ -z "$interface" ]; then
  echo "error: $(uname -n) is in no network that has $1" >&2
  exit 1
fi
sed "s/@INTERFACE@/$interface/" "${0%/*}/keepalived.conf" >/run/croft-address.conf
exec keepalived --dont-fork --log-console --use-file=/run/croft-address.conf
