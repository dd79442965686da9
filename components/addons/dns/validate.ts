import type { Listener } from "#inventory/validate/contract";
import type { Draft, DraftHost } from "#inventory/draft";
import { type Finding, type Path, pathText } from "#inventory/fault";
import { canonical, parseAddress, specialRangeOf } from "#inventory/network";
import { shown } from "#inventory/one-line";
import { didYouMean } from "#inventory/suggest";
import { entriesAt } from "#inventory/schema/one-or-list";
import { forwardedTo, forwardingLines } from "./forwarding";
import { homeAddress, ownDomain, peersPort, serversAmong } from "./servers";

function serversOf({ inventory: { dns }, hosts }: Draft): DraftHost[] {
  return dns === undefined ? [] : serversAmong(hosts, dns.hosts);
}

function addressesOf(server: DraftHost): string[] {
  return [homeAddress(server), server.mesh].flatMap((address) =>
    address ? [canonical(address)] : [],
  );
}

/** The domains of machines and of web apps; undefined where there is none, or it was refused. */
function domainsOf({ inventory: { site, domain, dns, web }, isRefused }: Draft) {
  const own = dns && site && !isRefused(["domain"]) ? ownDomain(site, domain) : domain;
  return { own: own?.toLowerCase(), pages: web?.domain?.toLowerCase() };
}

export function dnsListeners(draft: Draft, host: DraftHost): Listener[] {
  if (!serversOf(draft).some(({ name }) => name === host.name)) return [];
  const peers = Object.values(draft.inventory.peers ?? {});
  return [53, ...(peers.some((peer) => peer?.behind === undefined) ? [peersPort] : [])].flatMap(
    (port) => (["tcp", "udp"] as const).map((protocol) => ({ port, protocol, who: "dns" })),
  );
}

function chosenFindings({ inventory, hosts, isRefused }: Draft): Finding[] {
  const names = hosts.map(({ name }) => name);
  const reasonOf = (name: string) => {
    const host = hosts.find((host) => host.name === name);
    if (host === undefined) return `there is no host ${shown(name)}; ${didYouMean(name, names)}`;
    if (host.address === undefined || homeAddress(host) !== undefined) return undefined;
    const why = host.facing === "internet" ? "faces the internet" : "has no local IP address";
    return `${name} ${why}, but names are served only at home; write another host`;
  };
  return (inventory.dns?.hosts ?? []).flatMap((name, index, all): Finding[] => {
    if (name === undefined || isRefused(["hosts"]) || isRefused(["hosts", name])) return [];
    const reason =
      all.indexOf(name) < index ? `${shown(name)} is listed twice; remove one` : reasonOf(name);
    return reason === undefined ? [] : [{ path: ["dns", "hosts", index], reason }];
  });
}

/** A record needs an IP address, and so does the router for the servers that it hands out. */
function addressFindings({ hosts, rolesKnown }: Draft): Finding[] {
  if (!rolesKnown || hosts.some(({ address }) => address === undefined)) return [];
  const served = hosts.some(homeAddress);
  const named = hosts.filter((host) => !parseAddress(homeAddress(host) ?? host.address!));
  if (!served && !named.some(({ facing }) => facing === "home")) {
    const reason = "no host is at home, and names are never served to the internet; remove it";
    return [{ path: ["dns"], reason }];
  }
  return named.map(({ name, address }) => ({
    path: ["hosts", name, "address"],
    reason: `${address} is a name, so \`dns\` can neither run on ${name} nor answer for it; write its IP address`,
    ...(served && { warning: true }),
  }));
}

function upstreamFindings(draft: Draft): Finding[] {
  return (draft.inventory.dns?.upstream ?? []).flatMap((address = "", index): Finding[] => {
    const own = serversOf(draft).find((host) => addressesOf(host).includes(canonical(address)));
    const range = specialRangeOf(address);
    if (own === undefined && range === undefined) return [];
    const what = own ? `hosts.${own.name}, which would forward to itself` : `in ${range}`;
    const reason = `${address} is ${what}; write another server, like 9.9.9.9`;
    return [{ path: ["dns", "upstream", index], reason }];
  });
}

function podFindings(draft: Draft): Finding[] {
  const { kubernetes } = draft.inventory;
  const { own, pages = own } = domainsOf(draft);
  if (kubernetes === undefined || own === undefined || pages === undefined) return [];
  const domains = [...new Set([own, pages])];
  const hiding = domains.filter((domain) => ".svc.cluster.local".endsWith(`.${domain}`));
  if (hiding.length > 0)
    return hiding.map((domain) => ({
      path: domain === own ? ["domain"] : ["web", "domain"],
      reason: `with \`dns\`, ${domain} would hide the cluster's own names from pods; write one like home.internal`,
    }));
  const { corefile } = kubernetes;
  if (corefile === undefined) return [];
  const hosts = serversOf(draft);
  const missing = domains.filter((domain) => {
    const targets = forwardedTo(corefile, domain);
    return !hosts.every((host) => addressesOf(host).some((address) => targets.includes(address)));
  });
  if (missing.length === 0) return [];
  const servers = hosts.flatMap(({ mesh }) => (mesh ? [canonical(mesh)] : []));
  const lines = forwardingLines({ domains: missing, servers }).map((line) => `\`${line.trim()}\``);
  const reason = `does not forward to the servers of \`dns\`, so pods may not find the site's names; add these lines at its end, in place of any block for the same domain: ${lines.join(", ")}`;
  return [{ path: ["kubernetes", "corefile"], reason, warning: true }];
}

/** Two DNS records with the same name. */
function nameClashFindings(draft: Draft): Finding[] {
  const { inventory } = draft;
  const { own, pages } = domainsOf(draft);
  if (own === undefined) return [];
  const served = inventory.dns !== undefined;
  const owners = new Map<string, string>();
  for (const section of ["hosts", "neighbours"] as const)
    for (const name of Object.keys(inventory[section] ?? {}))
      owners.set(name, pathText([section, name]));
  const taken = (name: string, path: Path): Finding[] => {
    const owner = owners.get(name);
    const reason = `${name}.${own} is already the name of ${owner}; choose another name`;
    return owner === undefined ? [] : [{ path, reason }];
  };
  const releases = Object.entries(inventory.releases ?? {});
  const routes = releases.flatMap(([release, config]) =>
    entriesAt(["releases", release, "page"], config?.page).map((page) => ({ ...page, release })),
  );
  const findings: Finding[] = [];
  for (const [name, release] of releases) {
    // Its ingress route takes the name.
    const yields =
      pages === own && routes.some((page) => page.release === name && page.name === name);
    if (!served || release?.address === undefined || yields) continue;
    findings.push(...taken(name, ["releases", name]));
    owners.set(name, pathText(["releases", name]));
  }
  if (pages !== own) return findings;
  return [
    ...findings,
    ...Object.keys(inventory.web?.pages ?? {}).flatMap((name) =>
      taken(name, ["web", "pages", name]),
    ),
    ...routes
      .flatMap(({ name = "", at }) => taken(name, [...at, "name"]))
      // With the user's own DNS server, the web app works everywhere but on the hosts, whose
      // /etc/hosts has the name.
      .map((finding): Finding => (served ? finding : { ...finding, warning: true })),
  ];
}

export function dnsFindings(draft: Draft): Finding[] {
  const validators = [chosenFindings, addressFindings, upstreamFindings, podFindings];
  return [nameClashFindings, ...(draft.inventory.dns ? validators : [])].flatMap((validate) =>
    validate(draft),
  );
}
