import { isWebPort } from "../../components/addons/ports/exposed-ports";
import { announcers } from "../../components/addons/service-addresses/plan";
import type { Exposure, Reach } from "../../components/releases/schema/expose";
import type { Page } from "../../components/releases/schema/page";
import { addressesIn, stemOf } from "../../inventory/address-range";
import { type Site, withRole } from "../../inventory/site";
import { refusal } from "./compose/files";
import type { Project } from "./compose/load";
import type { Port } from "./compose/service";
import { bypassesLogin, isBehindLogin, type KeptArgs, type WebPort } from "./kept-ports";
import type { Member } from "./members";
import { shortList } from "./notes";
import { routedPorts } from "./web-app";
import { keepsHostNetwork, portFault, describePort, publishedBy, releaseAt } from "./ports";

export interface ReachArgs extends KeptArgs {
  readonly project: Project;
  readonly webPorts: readonly WebPort[];
}

/** DHCP broadcasts do not reach a Service. */
const isDhcp = ({ target, udp }: Port) => udp && target === 67;

/** DNS and mail servers decide by a client's address whom to serve, to limit, or to relay for. */
const needsClient = ({ target }: Port) => [25, 53, 465, 587].includes(target);

/**
 * Published ports are exposed on the site's hosts. A container gets a service address if its ports
 * cannot all be exposed there, or if it needs to see its clients' addresses.
 * @throws UsageError if another release has one of them
 */
export function planReach(members: readonly Member[], args: ReachArgs): Reach {
  const { project, site, isFree } = args;
  const address = freeAddress(members, site);
  const expose = args.webPorts
    .filter((port) => "url" in port)
    .map(({ published: port, service, target }): Exposure => ({
      port,
      service,
      ...(port !== target && { servicePort: target }),
      from: "home",
    }));
  const addressed: Member[] = [];
  const faults: string[] = [];
  const published = members
    .flatMap(({ service }) => publishedBy(service))
    .map((port) => port.published);
  const unused = (port: number): number =>
    published.includes(port) || expose.some((exposure) => exposure.port === port) || !isFree(port)
      ? unused(port < 1024 ? port + 8000 : (port % 65535) + 1)
      : port;
  for (const member of members) {
    const { name, service, note, warn } = member;
    const ports = openPorts(member, args);
    const isSites = (port: number) => !releaseAt(port, site) && !isFree(port);
    const unfit = ports.filter((port) => port.udp || (port.published && isSites(port.published)));
    const hadOne = Object.keys(service.networks ?? {}).some((network) =>
      /vlan$/.test(project.file.networks?.[network]?.driver ?? ""),
    );
    const rival = addressed.find((other) =>
      namedPorts(other).some((port) => namedPorts(member).includes(port)),
    );
    if (hadOne && namedPorts(member).length === 0)
      warn("without its own address: it names no ports; write its `ports` and an `address`");
    else if ((unfit.length > 0 || hadOne || ports.some(needsClient)) && address && !rival) {
      addressed.push(member);
      for (const target of namedPorts(member))
        if (typeof target === "number" && isBehindLogin(member, unpublished(target), args))
          warn(
            `the \`address\` opens port ${target} to the home network without the login of its proxy; switch on the application's own login`,
          );
      reportLocalPorts(member, args, "the address opens it to the home network");
      note(
        `answers at ${address}, with all its ports (${shortList(namedPorts(member))}); update its clients and your router`,
      );
      continue;
    }
    reportLocalPorts(member, args, "now only containers reach it");
    for (const port of publishedBy(service))
      if (!port.local && !isRouted(name, port, args.pages) && isBehindLogin(member, port, args))
        note(`its published port ${port.published ?? port.target} is not kept: ${bypassesLogin}`);
    const why = rival
      ? `${rival.name} has the same port at this release's`
      : "`kubernetes.serviceAddresses` has none free";
    if (unfit.length > 0)
      warn(
        `without publishing ${shortList(unfit.map(describePort))}: UDP and the site's own ports need an \`address\`, and ${why}`,
      );
    const exposed = ports.filter((port) => !unfit.includes(port));
    if (exposed.length > 0)
      reportLostClients(
        member,
        exposed,
        "an `address` with `externalTrafficPolicy: Local` keeps them",
      );
    for (const mapping of exposed) {
      const port = mapping.published ?? unused(mapping.target);
      const other = releaseAt(port, site);
      if (other) faults.push(portFault(member, mapping, `releases.${other}`, project));
      if (mapping.published === undefined)
        note(`its port ${mapping.target} is published as ${port}`);
      // IPv4 and IPv6 may have a line each.
      if (expose.some((exposure) => exposure.port === port)) continue;
      expose.push({
        port,
        service: name,
        ...(port !== mapping.target && { servicePort: mapping.target }),
        ...(isWebPort(port) && { from: "home" }),
      });
    }
  }
  if (faults.length > 0) throw refusal(faults);
  if (!address || addressed.length === 0) return { expose };
  const reach = { expose, address, atAddress: addressed.map(({ name }) => name) };
  const obstacle = localObstacle(addressed, address, site);
  if (obstacle === undefined) return { ...reach, externalTrafficPolicy: "Local" };
  for (const member of addressed) reportLostClients(member, publishedBy(member.service), obstacle);
  return reach;
}

/** Why the address cannot have `externalTrafficPolicy: Local`, if it cannot. */
function localObstacle(
  addressed: readonly Member[],
  address: string,
  site: Site,
): string | undefined {
  if (new Set(addressed.map(({ pod }) => pod)).size > 1)
    return "`externalTrafficPolicy: Local` keeps them, but only at an `address` that leads to one container";
  const near = announcers(site.hosts, stemOf(address)!);
  return withRole(site, "worker").some((host) => !near.includes(host))
    ? "to keep them, write `externalTrafficPolicy: Local` and a `host` in the address's network"
    : undefined;
}

function reportLostClients({ note, warn }: Member, ports: readonly Port[], advice: string): void {
  const lost = "sees a node's address instead of its clients' addresses";
  if (ports.some(needsClient))
    warn(`${lost}, so its rules and limits for clients apply to all alike; ${advice}`);
  else note(`${lost}; ${advice}`);
}

/** Every port that a service names, each once and as the inventory has it. */
export function namedPorts({ service }: Member): (string | number)[] {
  const named = [...publishedBy(service), ...(service.expose ?? [])].filter(
    (port) => !isDhcp(port),
  );
  return [...new Set([...routedPorts(service), ...named.map(describePort)])];
}

const unpublished = (target: number): Port => ({
  target,
  published: undefined,
  udp: false,
  local: false,
});

const isRouted = (name: string, port: Port, pages: readonly Page[]) =>
  pages.some((page) => page.service === name && page.port === describePort(port));

function reportLocalPorts(
  { name, service, note }: Member,
  { pages }: ReachArgs,
  now: string,
): void {
  for (const port of publishedBy(service))
    if (port.local && !isRouted(name, port, pages))
      note(`port ${describePort(port)} was open only on the machine itself; ${now}`);
}

/**
 * The ports that clients on the home network reached, except those with an ingress route or a
 * login.
 */
function openPorts(member: Member, args: ReachArgs): Port[] {
  const { name, service, warn } = member;
  if (keepsHostNetwork(service)) return [];
  const own = publishedBy(service);
  const routed = routedPorts(service)
    .filter((target) => !own.some((port) => port.target === target && !port.local))
    .map(unpublished);
  return [...own, ...routed].filter((port) => {
    if (isRouted(name, port, args.pages) || isBehindLogin(member, port, args)) return false;
    if (isDhcp(port))
      warn("without 67/udp: DHCP needs the home network's broadcasts, and so `network: host`");
    return !port.local && !isDhcp(port);
  });
}

/**
 * A service's old address, if it is free in the site's pool. Otherwise the last: MetalLB assigns
 * the first to charts.
 */
function freeAddress(
  members: readonly Member[],
  { kubernetes, releases }: Site,
): string | undefined {
  const free = addressesIn(kubernetes?.serviceAddresses ?? []).filter(
    (candidate) => !releases.some(({ address }) => address === candidate),
  );
  const old = members.flatMap(({ service }) => Object.values(service.networks ?? {}));
  return (
    free.find((address) => old.some((network) => network?.ipv4_address === address)) ?? free.at(-1)
  );
}
