import type { Docker } from "./docker";
import type { TwinHost } from "./plan";
import { run } from "./run";

/**
 * `undo`: connects the host to its network directly again. Arguments of every script: $1 the
 * workstation's end of the host's link, $2 the network's bridge, $3 a folder for runtime files,
 * which exists while the link is slow.
 */
const UNDO = `link=$1 network=$2 folder=$3 bridge=\${3##*/}
undo() {
  ip link set "$link" master "$network" 2>/dev/null
  kill $(cat "$folder"/*.pid 2>/dev/null) 2>/dev/null
  iptables -D FORWARD -i "$bridge" -o "$bridge" -j ACCEPT
  iptables -t raw -D PREROUTING -i "$bridge" -j NOTRACK
  for device in "$bridge" "$bridge.a" "$bridge.b"; do ip link delete "$device"; done
  rm -rf "$folder"
} 2>/dev/null
`;

/** Undoes the delay on SIGTERM, or when the host has stopped: a restarted host has another link. */
const KEEP = `${UNDO}trap 'undo; exit' TERM
echo $$ >"$folder/keeper"
while [ -e "/sys/class/net/$link" ]; do sleep 1 & wait $!; done
undo`;

/**
 * The host's link leaves the network's bridge for one of its own. A filter carries the packets
 * between the two and holds each back, $4 milliseconds in each direction. Many kernels have no
 * netem, which would do the same.
 */
const SLOW = `${UNDO}trap undo EXIT
mkdir -p "$folder"
ip link add "$bridge" type bridge
for end in a b; do
  ip tuntap add "$bridge.$end" mode tap
  ip link set "$bridge.$end" up
done
ip link set "$bridge" up
ip link set "$bridge.a" master "$bridge"
ip link set "$bridge.b" master "$network"
# Bridged packets pass the workstation's firewall. Docker drops those of bridges that it does not know, or gives them
# the workstation's own address.
iptables -I FORWARD -i "$bridge" -o "$bridge" -j ACCEPT
iptables -t raw -I PREROUTING -i "$bridge" -j NOTRACK
vde_switch --hub --tap "$bridge.a" --sock "$folder/switch" --daemon --pidfile "$folder/switch.pid"
wirefilter --vde-plug "$folder/switch:tap://$bridge.b" --delay "$4" --daemon --pidfile "$folder/filter.pid"
ip link set "$link" master "$bridge"
trap - EXIT
setsid -f sh -c "$5" sh "$1" "$2" "$3" </dev/null >/dev/null 2>&1
until [ -s "$folder/keeper" ]; do sleep 0.1; done`;

/** Ends an earlier delay of the link $1 and prints the network's bridge. */
const END = `if [ -d "$2" ]; then kill "$(cat "$2/keeper")"; fi
while [ -d "$2" ]; do sleep 0.1; done
basename "$(readlink "/sys/class/net/$1/master")"`;

/**
 * Delays every packet between a host and everybody else, until it is called with 0 or the host
 * stops.
 * @param milliseconds in each direction: a round trip takes twice as long
 */
export async function slowDown(
  docker: Docker,
  host: TwinHost,
  milliseconds: number,
): Promise<void> {
  const index = await docker.run("exec", host.container, "cat", "/sys/class/net/eth0/iflink");
  const find = 'grep -lx "$1" /sys/class/net/*/ifindex | cut -d/ -f5';
  const link = (await run("sh", ["-c", find, "sh", index])).stdout.trim();
  const folder = `/run/croft-lab/slow${index}`;
  const network = (await run("sh", ["-c", END, "sh", link, folder])).stdout.trim();
  if (milliseconds === 0) return;
  await run("sh", ["-ec", SLOW, "sh", link, network, folder, String(milliseconds), KEEP]);
}
