# The pod network of a node.

. ../../../../provider/waiting.sh
. ../pods/containers.sh
. ../node/static-pods.sh

reservations=/var/lib/cni/networks/cbr0

# Prints the files in the folder of $CNI_FILE that sort before it, since the runtime uses the first one by name.
rivals() {
  for rival in /etc/cni/net.d/*; do
    case $rival in
      "$CNI_FILE") break ;;
      *.conf | *.conflist | *.json) echo "$rival" ;;
    esac
  done
}

# Whether flannel's interface exists and is up. It is built on the mesh interface and disappears with it.
has_interface() {
  for interface in /sys/class/net/flannel*; do
    if [ -e "$interface/flags" ] && read -r flags <"$interface/flags" && [ $((flags & 1)) = 1 ]; then return 0; fi
  done
  return 1
}

# Gateways to other nodes' pods that flannel knows (it adds each as a neighbour) but that no route uses any more.
lost_routes() {
  for interface in /sys/class/net/flannel*; do
    case $interface in *flannel-v6*) family=-6 ;; *) family=-4 ;; esac
    ways=$(ip $family route show dev "${interface##*/}" 2>/dev/null)
    ip $family neighbour show dev "${interface##*/}" nud permanent 2>/dev/null | while read -r way rest; do
      case $ways in *" via $way "*) ;; *) echo "$way" ;; esac
    done
  done
}

# Prints pods' network interfaces that are attached to no bridge.
cut_off() {
  grep -ohsE '"veth[0-9a-f]+"' /var/lib/cni/results/cbr0-* | tr -d '"' | while read -r veth; do
    [ ! -e "/sys/class/net/$veth" ] || [ -e "/sys/class/net/$veth/master" ] || echo "$veth"
  done
}

# Prints the runtime's record of each pod whose host ports have no rules, as after `nft flush ruleset`. kube-proxy and flannel write
# theirs again, but the portmap plugin runs only when a pod starts.
unmapped() {
  records=$(grep -ls '"portMappings":\[{' /var/lib/cni/results/cbr0-*) || return 0
  rules=$(for tool in iptables ip6tables; do "$tool" --wait 5 -t nat -S CNI-HOSTPORT-DNAT 2>/dev/null || :; done)
  for record in $records; do
    sandbox=${record##*/cbr0-} sandbox=${sandbox%%-*}
    # The records of a former boot stay.
    case $rules in *"$sandbox"*) ;; *) [ -z "$(cri pods --quiet --state ready --id "$sandbox")" ] || echo "$record" ;; esac
  done
}

# Calls the plugin as the runtime did for the record $1, so the pod keeps running. See "Execution Protocol" in the CNI specification.
map_ports() {
  python3 -I - "$1" <<'END'
import base64, json, os, subprocess, sys
record = json.load(open(sys.argv[1]))
network, result = json.loads(base64.b64decode(record["config"])), record["result"]
plugin = next(one for one in network["plugins"] if one["type"] == "portmap")
plugin.update(name=network["name"], cniVersion=network["cniVersion"], prevResult=result, runtimeConfig=record["capabilityArgs"])
namespace = next(one["sandbox"] for one in result["interfaces"] if "sandbox" in one)
os.environ.update(CNI_COMMAND="ADD", CNI_CONTAINERID=record["containerId"], CNI_IFNAME=record["ifName"], CNI_NETNS=namespace, CNI_PATH="/opt/cni/bin")
sys.exit(subprocess.run(["/opt/cni/bin/portmap"], input=json.dumps(plugin).encode(), stdout=sys.stderr).returncode)
END
}

subnets() { sed -n 's/^FLANNEL_\(IPV6_\)*SUBNET=//p' "$SUBNET_FILE" 2>/dev/null; }

# Whether the bridge has flannel's present addresses, or does not exist because no pod has needed it yet. On a recreated
# node it may have other addresses, and then no pod can be attached to it.
has_bridge() {
  [ -e /sys/class/net/cni0 ] || return 0
  addresses=$(ip -o address show dev cni0)
  for subnet in $(subnets); do
    case $addresses in *" $subnet "*) ;; *) return 1 ;; esac
  done
}

# Whether all pod addresses are reserved, not counting the network, broadcast and bridge addresses.
# Each is reserved by a file that names the pod. After a power cut, files of pods that no longer exist stay for ever.
none_left() {
  length=$(subnets | sed -n 's,^[0-9.]*/,,p')
  # shellcheck disable=SC2010 # The folder holds addresses and a lock.
  [ -n "$length" ] && [ "$(ls "$reservations" 2>/dev/null | grep -c '^[0-9.]*$')" -ge $(((1 << (32 - length)) - 3)) ]
}

# Removes the files of pods that do not exist. The files are listed first, since a pod is known before it has an
# address: to `ctr` while it is being created, to `cri` also if an older containerd has created it.
free_addresses() {
  progress "removing the address reservations of pods that do not exist"
  files=$(grep -HoE '^[0-9a-f]{64}' "$reservations"/*.*.*.* || :)
  pods=$(cri pods --quiet --no-trunc)
  pods="$pods $(ctr --namespace k8s.io sandboxes ls)"
  printf '%s\n' "$files" | while IFS=: read -r file pod; do
    case $pods in *"$pod"*) ;; *) rm -f "$file" ;; esac
  done
}

# Fact `network`: the text of $CNI_FILE, nothing if it is missing, or what else is wrong. There is no such fact until
# flannel has come up after a boot: it is installed after the first nodes, and nothing is missing until then. Fact
# `subnets`: as flannel states them. Fact `interfaces`: flannel's, one "NAME MAC" per line.
read_cni() {
  fact subnets "$(subnets)"
  for interface in /sys/class/net/flannel*; do
    if [ -e "$interface" ]; then echo "${interface##*/} $(cat "$interface/address")"; fi
  done | factf interfaces
  if [ -f $SUBNET_FILE ]; then
    if [ ! -f $CNI_FILE ]; then fact network ""
    elif rival=$(rivals | grep -m 1 .); then fact network "[$rival takes precedence]"
    elif ! has_interface; then fact network "[flannel's interface is missing or down]"
    elif lost=$(lost_routes | grep -m 1 .); then fact network "[no route to the pods behind $lost]"
    elif ! has_bridge; then fact network "[bridge cni0 does not have flannel's addresses]"
    elif lost=$(cut_off | grep -m 1 .); then fact network "[$lost of a pod is not on a bridge]"
    elif none_left; then fact network "[no address is left for new pods]"
    elif [ -n "$(unmapped)" ]; then fact network "[the firewall rules for the host ports of a pod are missing]"
    else factf network <$CNI_FILE
    fi
  elif has_interface; then fact network "[$SUBNET_FILE is missing]"
  fi
}

# Writes `$network` to $CNI_FILE, and renames the files that would take precedence, so that their owner can still find
# them. The runtime reloads by itself. Flannel creates its interface, routes and subnet file only when it starts, so it is
# restarted; `$subnets_due` is what that file must contain, if known. The bridge is created as the plugin would do for the
# next pod, so that running pods are not cut off until then. `$announcement`, one "ANNOTATION=VALUE" per line, has the
# annotations that the other nodes need from $node, which may set them itself.
write_cni() {
  printf '%s' "$network" | put 644 $CNI_FILE
  rivals | while IFS= read -r rival; do mv -fT -- "$rival" "$rival.off"; done
  comes_up() {
    [ -f $SUBNET_FILE ] && has_interface && [ -z "$(lost_routes)" ] || return 1
    for subnet in $subnets_due; do subnets | grep -qxF "$subnet" || return 1; done
  }
  if [ -f $SUBNET_FILE ] || has_interface; then
    if ! comes_up; then
      restart_pod kube-flannel
      # A restarted container may wait for minutes in back-off, and reuses its pod's token, which may be outdated.
      if ! await 30 "flannel" comes_up 2>/dev/null; then
        progress "recreating flannel's pod"
        kubectl --kubeconfig "$etc/kubelet.conf" -n kube-flannel delete pod --field-selector "spec.nodeName=$node" --wait=false >/dev/null || :
        await 120 "flannel" comes_up
      fi
    fi
    if ! has_bridge; then ip link delete dev cni0; fi
    hanging=$(cut_off)
    if [ -n "$hanging" ]; then
      if [ ! -e /sys/class/net/cni0 ]; then
        ip link add name cni0 mtu "$(sed -n 's/^FLANNEL_MTU=//p' $SUBNET_FILE)" type bridge
        for subnet in $(subnets); do ip address add "$subnet" dev cni0; done
        ip link set dev cni0 up
      fi
      for veth in $hanging; do
        ip link set dev "$veth" master cni0
        ip link set dev "$veth" type bridge_slave hairpin on
      done
    fi
    if none_left; then free_addresses; fi
    for lost in $(unmapped); do map_ports "$lost"; done
  fi
  if [ -n "$announcement" ]; then
    set --
    while IFS= read -r line; do set -- "$@" "$line"; done <<END
$announcement
END
    kubectl --kubeconfig "$etc/kubelet.conf" annotate node "$node" --overwrite "$@" >/dev/null
  fi
}
