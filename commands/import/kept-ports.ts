import { homeAddress } from "../../components/addons/dns/servers";
import { entryHostsOf } from "../../components/addons/ports/exposed-ports";
import type { Page } from "../../components/releases/schema/page";
import { parseAddress } from "../../inventory/network";
import type { Site } from "../../inventory/site";
import { bracketed } from "../../provider/text";
import type { Port } from "./compose/service";
import type { Variables } from "./environment";
import { headerLoginOf } from "./logins";
import type { Member } from "./members";
import type { OldPlace } from "./folders";
import { publishedBy, releaseAt } from "./ports";
import { routesOf } from "./routes";
import { mayBeHttp, routedPorts } from "./web-app";

// An application may know its address from anywhere, even from its database. At its old port, it
// keeps working.

export interface KeptArgs {
  readonly members: readonly Member[];
  readonly variables: Variables;
  readonly site: Site;
  readonly old: OldPlace | undefined;
  readonly pages: readonly Page[];
  /** Whether the site lets a release expose this port. */
  readonly isFree: (port: number) => boolean;
}

/** A web app's published port: where it answers now, or why it is not kept. */
export type WebPort = {
  readonly service: string;
  readonly published: number;
  readonly target: number;
} & ({ readonly url: string } | { readonly obstacle: string });

export const bypassesLogin = "it would bypass the login of its proxy";

/** Whether a proxy's login protected a port. The application may be any container of the pod. */
export function isBehindLogin(
  { pod }: Member,
  port: Port,
  { members, variables }: KeptArgs,
): boolean {
  return members.some((member) => {
    if (member.pod !== pod || port.udp) return false;
    const routes = routesOf(member.service);
    if (!routes.some(({ guarded }) => guarded) && !headerLoginOf(member, variables)) return false;
    const isKnown = routes.length > 0 && routes.every((route) => route.port !== undefined);
    // The only port of an image is the one that a proxy uses.
    const mayBeWebApp =
      mayBeHttp(port) || (port.target >= 10000 && publishedBy(member.service).length === 1);
    return routedPorts(member.service).includes(port.target) || (!isKnown && mayBeWebApp);
  });
}

/** The published ports that have an ingress route now, each once. */
export function planWebPorts(args: KeptArgs): WebPort[] {
  const { members, pages, site, old, isFree } = args;
  const hosts = entryHostsOf(site.hosts, { from: "home" });
  // Only hosts that face the internet have a firewall that closes such a port.
  const open = hosts.find(({ address }) => parseAddress(address)?.range() === "unicast");
  const oldHost = old?.host.replace(/^.*@/, "");
  const host =
    hosts.find(({ name, address }) => name === oldHost || address === oldHost) ??
    hosts.find(({ state }) => state !== "offline") ??
    hosts[0];
  const outcome = (member: Member, port: Port, published: number) => {
    const other = releaseAt(published, site);
    if (port.local) return { obstacle: "it was open only on the machine itself" };
    if (isBehindLogin(member, port, args)) return { obstacle: bypassesLogin };
    if (!host) return { obstacle: "the site has no load balancer or node at home" };
    if (open) return { obstacle: `${open.name} has a public address` };
    if (other) return { obstacle: `releases.${other} has it` };
    if (!isFree(published)) return { obstacle: "the site itself uses it" };
    return { url: `http://${bracketed(homeAddress(host) ?? host.address)}:${published}` };
  };
  const ports = new Map<number, WebPort>();
  for (const member of members)
    for (const port of publishedBy(member.service)) {
      const { published, target, udp, local } = port;
      const isRouted = pages.some((page) => page.service === member.name && page.port === target);
      // Each of the machine's addresses may have a line.
      if (udp || !isRouted || published === undefined || (local && ports.has(published))) continue;
      ports.set(published, {
        service: member.name,
        published,
        target,
        ...outcome(member, port, published),
      });
    }
  return [...ports.values()];
}
