# The first init container of each pod of a drill. Its firewall rules stay in the pod's network namespace, and no later container
# has the capability to change them. If any of this fails, none of those starts.
set -eu

for suffix in -nft -legacy ""; do
  if "iptables$suffix" -S >/dev/null 2>&1; then break; fi
done

# `allow CHAIN -s|-d ADDRESS [MATCH...]`
allow() {
  chain=$1
  shift
  case $2 in
    *:*) "ip6tables$suffix" -I "$chain" "$@" -j ACCEPT ;;
    *) "iptables$suffix" -I "$chain" "$@" -j ACCEPT ;;
  esac
}

tools=iptables$suffix
[ ! -e /proc/net/if_inet6 ] || tools="$tools ip6tables$suffix"
for tool in $tools; do
  "$tool" -P INPUT DROP
  "$tool" -P OUTPUT DROP
  "$tool" -F
  "$tool" -A INPUT -i lo -j ACCEPT
  "$tool" -A OUTPUT -o lo -j ACCEPT
  for chain in INPUT OUTPUT; do
    "$tool" -A "$chain" -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
    [ "$tool" = "iptables$suffix" ] || for type in neighbour-solicitation neighbour-advertisement; do
      "$tool" -A "$chain" -p icmpv6 --icmpv6-type "$type" -j ACCEPT
    done
  done
  # An application that asks for updates at its start should not wait for a timeout.
  "$tool" -A OUTPUT -j REJECT
done

for server in $(awk '$1 == "nameserver" { print $2 }' /etc/resolv.conf); do
  for protocol in udp tcp; do allow OUTPUT -d "$server" -p "$protocol" --dport 53; done
done

# The node may ask the pod, for its probes and the web app. The pod may not ask the node.
for node in $({ ip -4 route; ip -6 route || :; } | awk '$1 == "default" { print $3 }'); do allow INPUT -s "$node"; done

# The drill writes the addresses of all its pods into an annotation, once they have one.
until [ -s /drill/peers ]; do sleep 1; done
for peer in $(cat /drill/peers); do
  allow INPUT -s "$peer"
  allow OUTPUT -d "$peer"
done
