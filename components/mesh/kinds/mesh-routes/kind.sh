# Fact "taken": a VPN of the host's own has the name of the mesh's WireGuard interface. Croft's configuration is known
# by the folder of its peers.
read_taken() {
  files=/etc/wireguard/$WIREGUARD_INTERFACE
  if [ -s "$files.conf" ]; then
    grep -q "/etc/wireguard/%i.d/" "$files.conf" || fact taken yes
  elif [ -d "/sys/class/net/$WIREGUARD_INTERFACE" ] && [ ! -d "$files.d" ]; then
    fact taken yes
  fi
}

# Fact "shut_out": those of the interfaces $carriers through which the host's own firewall accepts nothing, and fact
# "firewall": the tool that manages it, if it is a common one. Existing connections continue when a firewall is switched
# on, so nothing else would show before the next reboot.
#
# A firewall counts if it ends by dropping or refusing what no rule of it has accepted, and an interface counts as allowed if
# some rule or set names it. Croft's own table filters elsewhere, and is not meant here.
read_shut_out() {
  drops_by_default() {
    nft -s list chain $1 | awk '/policy drop;/ { drops = 1 } $1 != "}" { last = $0 }
      END { exit !(drops || last ~ /^[ \t]*(counter )?(drop|reject.*)$/) }'
  }
  if command -v nft >/dev/null; then
    nft list chains 2>/dev/null | awk '$1 == "table" { table = $2 " " $3 } $1 == "chain" { chain = $2 }
      / hook input / { print table, chain }' | {
      while read -r chain; do
        if drops_by_default "$chain"; then drops=yes; fi
      done
      if [ "${drops-}" = yes ]; then
        rules=$(nft -s list ruleset | awk '$1 == "table" { own = ($3 == "croft") } !own')
        for carrier in $carriers; do
          printf '%s\n' "$rules" | grep -E "\"$carrier\"|iif(name)? != .* accept" | grep -qvE 'oif|drop|reject' || echo "$carrier"
        done
      fi
    } | factf shut_out
    if grep -qs '^ENABLED=yes' /etc/ufw/ufw.conf; then fact firewall ufw
    elif systemctl -q is-active firewalld 2>/dev/null; then fact firewall firewalld; fi
  fi
}

read_obstacles() {
  read_taken
  read_shut_out
}

read_routes() {
  read_shut_out
  case $network in *:*) family=-6 ;; *) family=-4 ;; esac
  ip "$family" route show root "$network" | factf routes
  ip "$family" rule show | factf rules
  ip "$family" -o address show to "$network" | awk '{ print $4, $2 }' | factf addresses
  [ -z "$services" ] || ip "$family" route show exact "$services" | factf services
  for file in /etc/croft/mesh/*; do [ ! -e "$file" ] || echo "${file##*/} $(cat "$file")"; done | factf files
}

# No packet is lost: a new route is added before the one it supersedes is removed, and `replace` atomically replaces a
# route with the same metric.
apply_routes() {
  set -eu
  case $network in
    # Ceph recognises an IPv6 network only by a route of this form, and such a route uses its interface's own address anyway.
    *:*) family=-6; host=128; way="proto static" ;;
    *) family=-4; host=32; way="src $source" ;;
  esac
  first=${carriers%% *}
  reaches() { # ADDRESS NODE
    case $first in
      tinc*) [ -e "/run/croft/tinc/$2" ] ;;
      *)
        wg show "$first" dump | awk -F '\t' -v route="$1/$host" -v now="$(date +%s)" -v limit="$session" '
          NR > 1 && index("," $4 ",", "," route ",") && now - $5 <= limit { found = 1 }
          END { exit !found }'
        ;;
    esac
  }
  now=$(ip "$family" route show exact "$network" | sed -n '1s/.* dev \([^ ]*\).*/\1/p')
  if [ -n "$now" ] && [ "$now" != "$first" ]; then
    missing=$peers
    for second in $(seq "$timeout_seconds"); do
      waiting=
      while read -r name address node; do
        [ -n "$name" ] || continue
        if reaches "$address" "$node"; then
          ip route replace "$address/$host" dev "$first" $way metric 50
        else
          waiting="$waiting$name $address $node
"
        fi
      done <<END
$missing
END
      missing=$waiting
      [ -n "$missing" ] || break
      progress "waiting for $(echo "$missing" | cut -d' ' -f1 | xargs) on $first"
      sleep 1
    done
    if [ -n "$missing" ]; then
      echo "$first did not reach $(echo "$missing" | cut -d' ' -f1 | xargs) within $timeout_seconds s;" \
        "traffic to them still takes $now" >&2
      exit 1
    fi
  fi
  printf '%s\n' "$addresses" | while read -r address device; do
    [ -z "$device" ] || ip address del "$address" dev "$device"
  done
  printf '%s\n' "$rules" | while read -r preference from to; do
    [ -z "$to" ] || ip "$family" rule del pref "$preference" from "$from" to "$to"
  done
  metric=0
  for carrier in $carriers; do
    metric=$((metric + 100))
    echo "$metric" | put 0644 "/etc/croft/mesh/$carrier"
    for destination in $network $services; do ip route replace "$destination" dev "$carrier" $way metric "$metric"; done
  done
  for file in /etc/croft/mesh/*; do
    case " $carriers " in *" ${file##*/} "*) ;; *) rm -f "$file" ;; esac
  done
  {
    ip "$family" route show root "$network"
    for destination in $services $former; do ip "$family" route show exact "$destination"; done
  } | while read -r route; do
    dev=$(echo "$route" | sed 's/.* dev \([^ ]*\).*/\1/')
    metric=$(echo "$route" | sed -n 's/.* metric \([^ ]*\).*/\1/p')
    case $route in
      # It belongs to the route before it, and goes with that.
      "nexthop "*) continue ;;
      "$network "* | "$services "*) if [ "$(cat "/etc/croft/mesh/$dev" 2>/dev/null)" = "${metric:-0}" ]; then continue; fi ;;
      *)
        case " $roaming " in *" ${route%%[ /]*} "*) case " $carriers " in *" $dev "*) continue ;; esac ;; esac ;;
    esac
    # shellcheck disable=SC2046 # The route is split into arguments on purpose.
    ip "$family" route del $(echo "$route" | sed 's/ linkdown\| pref medium//g')
  done
}

remove_routes() {
  case $network in *:*) family=-6 ;; *) family=-4 ;; esac
  rm -rf /etc/croft/mesh
  ip "$family" route flush root "$network"
  [ -z "$services" ] || ip "$family" route flush exact "$services"
}
