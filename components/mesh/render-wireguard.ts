import { meshInterfaces, setupUnit } from "./live/names";
import { endpoint, type MeshMember, type MeshPlan, type RoamingMember } from "./plan";
import { routeAtUp, settingsAtUp } from "./render-up";

/**
 * /etc/wireguard/wg0.conf of a managed host, without peers. Each peer has a file of its own, so
 * that one can be added or removed while the interface stays up.
 *
 * @see wg-quick(8), CONFIGURATION
 */
export function renderInterface(plan: MeshPlan, privateKey: string): string {
  return [
    // Croft recognises its own file by the folder in this line.
    `# ${setupUnit("%i")} adds the address, the routes, and the peers in /etc/wireguard/%i.d/.`,
    "[Interface]",
    `PrivateKey = ${privateKey}`,
    `ListenPort = ${plan.port}`,
    `MTU = ${plan.mtu}`,
    "Table = off",
    "",
  ].join("\n");
}

/**
 * The unit that runs after each start of `wg-quick`, and gives the interface its address, routes
 * and peers. PostUp cannot do that where AppArmor confines `wg-quick`, as in Ubuntu 26.04: it may
 * run neither sed nor sleep, nor read /etc/croft.
 *
 * @see systemd.service(5), "Command lines"
 */
export function renderSetupUnit(plan: MeshPlan, host: MeshMember): string {
  const name = meshInterfaces.wireguard;
  const wgQuick = `wg-quick@${name}.service`;
  const shell = (text: string) => `/bin/sh -c '${text.replaceAll("$", () => "$$")}'`;
  const eachPeer = `for peer in /etc/wireguard/${name}.d/*.conf; do`;
  const steps = [
    ...settingsAtUp(plan, name),
    `ip address replace ${host.address} dev ${name} noprefixroute`,
    routeAtUp(plan, host, name),
    `${eachPeer} [ ! -e "$peer" ] || sed /^Endpoint/d "$peer" | wg addconf ${name} /dev/stdin || true; done`,
  ];
  // A name may not resolve until the router or the peer is up too, so endpoints follow in the
  // background.
  const endpoints = `${eachPeer} until [ ! -e "$peer" ] || WG_ENDPOINT_RESOLUTION_RETRIES=0 wg addconf ${name} "$peer"; do sleep 30; done & done; wait`;
  return [
    "[Unit]",
    `Description=Address, routes and peers of ${name}`,
    `After=${wgQuick}`,
    "",
    "[Service]",
    "Type=oneshot",
    ...steps.map((step) => `ExecStart=${shell(step)}`),
    `ExecStart=systemd-run --quiet --collect --no-block --property=PartOf=${wgQuick} ${shell(endpoints)}`,
    "",
    "[Install]",
    `WantedBy=${wgQuick}`,
    "",
  ].join("\n");
}

/**
 * The complete configuration of a roaming member, for `wg-quick` or an application that reads its
 * format.
 *
 * @param publicKeys of the managed hosts, by name
 * @see wg-quick(8), CONFIGURATION
 */
export function renderRoaming(
  plan: MeshPlan,
  member: RoamingMember,
  privateKey: string,
  publicKeys: Readonly<Record<string, string>>,
): string {
  const own = [
    "[Interface]",
    `PrivateKey = ${privateKey}`,
    `Address = ${member.address}`,
    `MTU = ${plan.mtu}`,
    "",
  ];
  const reachable = member.knows.filter(({ connectTo }) => connectTo !== "");
  const hosts = reachable.flatMap(({ peer, connectTo, routes, keepaliveSeconds }) => [
    `# ${peer.name}`,
    "[Peer]",
    `PublicKey = ${publicKeys[peer.name]}`,
    `Endpoint = ${endpoint(connectTo, plan.port)}`,
    `AllowedIPs = ${routes.join(", ")}`,
    // A roaming member is behind routers that forget idle connections: without this, no host could
    // reach it.
    `PersistentKeepalive = ${keepaliveSeconds}`,
    "",
  ]);
  return [...own, ...hosts].join("\n");
}
