import { isWebPort } from "../../components/ports/exposed-ports";
import type { Exposure, Reach } from "../../components/releases/expose-schema";
import type { Page } from "../../components/releases/page-schema";
import { addressesIn } from "../../inventory/address-range";
import type { Site } from "../../inventory/site";
import { type Project, refusal } from "./compose/load";
import type { Port } from "./compose/service";
import type { Member } from "./members";
import { routedPort } from "./web-app";
import { keepsHostNetwork, portFault, describePort, publishedBy, releaseAt } from "./ports";
import { routeOf } from "./routes";

export interface ReachArgs {
  readonly project: Project;
  readonly site: Site;
  readonly page: Page | undefined;
  /** Whether the site lets a release expose this port. */
  readonly isFree: (port: number) => boolean;
}

/** DHCP broadcasts do not reach a Service. */
const isDhcp = ({ target, udp }: Port) => udp && target === 67;

/**
 * Published ports are exposed on the site's hosts. A container whose ports cannot all be exposed there gets a service
 * address of its own.
 * @throws UsageError if another release has one of them
 */
export function planReach(members: readonly Member[], args: ReachArgs): Reach {
  const { project, site, isFree } = args;
  const address = freeAddress(members, site);
  const expose: Exposure[] = [];
  const addressed: Member[] = [];
  const faults: string[] = [];
  const published = members
    .flatMap(({ service }) => publishedBy(service))
    .map((it) => it.published);
  const unused = (port: number): number =>
    published.includes(port) || expose.some((it) => it.port === port) || !isFree(port)
      ? unused(port < 1024 ? port + 8000 : (port % 65535) + 1)
      : port;
  for (const member of members) {
    const { name, service, note } = member;
    const ports = openPorts(member, args);
    const isSites = (port: number) => !releaseAt(port, site) && !isFree(port);
    const unfit = ports.filter((it) => it.udp || (it.published && isSites(it.published)));
    const hadOne = Object.keys(service.networks ?? {}).some((it) =>
      /vlan$/.test(project.file.networks?.[it]?.driver ?? ""),
    );
    const rival = addressed.find((other) =>
      namedPorts(other).some((it) => namedPorts(member).includes(it)),
    );
    if (hadOne && namedPorts(member).length === 0)
      note("without its own address: it names no ports; write its `ports` and an `address`");
    else if ((unfit.length > 0 || hadOne) && address && !rival) {
      addressed.push(member);
      note(
        `answers at ${address}, with all its ports (${namedPorts(member).join(", ")}); update its clients and your router`,
      );
      continue;
    }
    const why = rival
      ? `${rival.name} has the same port at this release's`
      : "`kubernetes.serviceAddresses` has none free";
    if (unfit.length > 0)
      note(
        `without publishing ${unfit.map(describePort).join(", ")}: UDP and the site's own ports need an \`address\`, and ${why}`,
      );
    for (const one of ports.filter((it) => !unfit.includes(it))) {
      const port = one.published ?? unused(one.target);
      const other = releaseAt(port, site);
      if (other) faults.push(portFault(member, one, `releases.${other}`, project));
      if (one.published === undefined) note(`its port ${one.target} is published as ${port}`);
      // IPv4 and IPv6 may have a line each.
      if (expose.some((it) => it.port === port)) continue;
      expose.push({
        port,
        service: name,
        ...(port !== one.target && { servicePort: one.target }),
        ...(isWebPort(port) && { from: "home" }),
      });
    }
  }
  if (faults.length > 0) throw refusal(faults);
  const atAddress = addressed.map(({ name }) => name);
  return { expose, ...(address && atAddress.length > 0 && { address, atAddress }) };
}

/** Every port that a service names, each once and as the inventory has it. */
export function namedPorts({ service }: Member): (string | number)[] {
  const named = [...publishedBy(service), ...(service.expose ?? [])].filter((it) => !isDhcp(it));
  const routed = routedPort(service);
  return [...new Set([...(routed ? [routed] : []), ...named.map(describePort)])];
}

/** The ports that clients on the home network reached, except the one that the ingress route replaces. */
function openPorts({ name, service, note }: Member, { page }: ReachArgs): Port[] {
  if (keepsHostNetwork(service)) return [];
  const own = publishedBy(service);
  const target = routeOf(service)?.guarded ? undefined : routedPort(service);
  const isOpen = own.some((it) => it.target === target && !it.local);
  const routed =
    target && !isOpen ? [{ target, published: undefined, udp: false, local: false }] : [];
  return [...own, ...routed].filter((port) => {
    if (page?.service === name && describePort(port) === page.port) {
      if (port.published)
        note(`without publishing ${port.published} on the hosts: its ingress route replaces it`);
      return false;
    }
    if (isDhcp(port))
      note("without 67/udp: DHCP needs the home network's broadcasts, and so `network: host`");
    else if (port.local)
      note(
        `without publishing ${describePort(port)} on the hosts: it was open only on the machine itself`,
      );
    return !port.local && !isDhcp(port);
  });
}

/** A service's old address, if it is free in the site's pool. Otherwise the last: MetalLB assigns the first to charts. */
function freeAddress(
  members: readonly Member[],
  { kubernetes, releases }: Site,
): string | undefined {
  const free = addressesIn(kubernetes?.serviceAddresses ?? []).filter(
    (it) => !releases.some(({ address }) => address === it),
  );
  const old = members.flatMap(({ service }) => Object.values(service.networks ?? {}));
  return free.find((address) => old.some((it) => it?.ipv4_address === address)) ?? free.at(-1);
}
