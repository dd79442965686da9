# The interface and the unit of either carrier.

. ../../../provider/systemd.sh

# Prints the addresses of `$interface`, each with its prefix length.
addresses() { ip -o address show dev "$interface" scope global | awk '{ print $4 }'; }

# Configures `$interface` while it runs: `$mtu`, and `$address` as its only one. It adds no route, since MeshRoutes
# decides which carrier leads into the network.
set_interface() {
  ip link set dev "$interface" mtu "$mtu" up
  case $address in *:*) echo 0 >"/proc/sys/net/ipv6/conf/$interface/disable_ipv6" ;; esac
  ip address replace "$address" dev "$interface" noprefixroute
  addresses | while read -r other; do
    if [ "$other" != "$address" ]; then ip address del "$other" dev "$interface"; fi
  done
}

# `find_overrides UNIT`: for an instance of a package's template, such as "wg-quick@wg0.service". Sets `$overrides` to
# what was added on this host: drop-ins and unit files, for the instance or the whole template. Masks are not among
# them.
find_overrides() {
  overrides=
  for name in "$1" "${1%%@*}@.service"; do
    find_drop_ins "$name"
    overrides=$overrides$drop_ins
    for file in "/etc/systemd/system/$name" "/run/systemd/system/$name" "/usr/local/lib/systemd/system/$name"; do
      # systemd also follows a link to a file that is gone, and then has no unit.
      if [ -f "$file" ] || { [ -h "$file" ] && [ ! -e "$file" ]; }; then overrides="$overrides $file"; fi
    done
  done
}

# `restore_unit UNIT`: removes all overrides and masks, so that the unit is the package's again and can be enabled.
restore_unit() {
  find_overrides "$1"
  if [ -n "$overrides" ]; then rm -f -- $overrides && systemctl daemon-reload; fi
  unmask "$1"
  unmask "${1%%@*}@.service"
}
