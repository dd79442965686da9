import type { Site } from "../../inventory/site";
import type { ValidationContext, OwnNetwork } from "../../inventory/validate/contract";
import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { isPrivate, networkOf, parseAddress } from "../../inventory/network";
import { shown } from "../../inventory/one-line";
import { didYouMean } from "../../inventory/suggest";
import type { ComponentFault } from "../common/refuse";
import type { Secrets } from "../common/secrets";
import { dynamicDnsSetting } from "./endpoint-schema";
import { type Carrier, defaults } from "./schema";

export function meshNetworks({ inventory }: Draft): OwnNetwork[] {
  const written = inventory.mesh?.network;
  return [{ path: ["mesh", "network"], label: "the mesh network", written }];
}

/** The mesh's settings, and whether its members can reach each other. */
export function meshFindings(draft: Draft, context: ValidationContext): Finding[] {
  const unrelayed = unrelayedFindings(draft);
  return [
    ...preferenceFindings(draft),
    ...portFindings(draft),
    ...hiddenFindings(draft),
    ...unrelayed,
    // Both advise adding the same field.
    ...privateWarnings(draft, context).filter(
      ({ path }) => !unrelayed.some((fault) => fault.path[1] === path[1]),
    ),
    ...peerFindings(draft),
    ...endpointFindings(draft),
  ];
}

function preferenceFindings({ inventory }: Draft): Finding[] {
  const { kind, prefer } = inventory.mesh ?? {};
  if (prefer === undefined || kind === undefined || kind === "both") return [];
  const reason = `has no effect with kind: ${kind}; remove it, or write kind: both`;
  return [{ path: ["mesh", "prefer"], reason }];
}

/** WireGuard and tinc both listen on UDP. */
function portFindings({ inventory }: Draft): Finding[] {
  const { kind, port = defaults.port, tincPort = defaults.tincPort } = inventory.mesh ?? {};
  if (kind !== "both" || port !== tincPort) return [];
  const written = inventory.mesh?.tincPort === undefined ? "port" : "tincPort";
  const other = written === "port" ? "tinc" : "WireGuard";
  const reason = `${port} is also the port of ${other}, which runs beside it; write another`;
  return [{ path: ["mesh", written], reason }];
}

/** Hosts behind different routers need a third host that both can connect to. */
function hiddenFindings({ hosts, inventory }: Draft): Finding[] {
  const { kind } = inventory.mesh ?? {};
  const [first] = hosts;
  if (kind === undefined || first === undefined) return [];
  if (hosts.some(({ behind }) => behind === undefined)) return [];
  const other = hosts.find(({ behind }) => behind !== first.behind);
  if (other === undefined) return [];
  return [
    {
      path: ["hosts", other.name, "behind"],
      reason:
        `every host is behind a router, so none can relay between ${first.name} (behind ${first.behind}) and ${other.name} (behind ${other.behind}); ` +
        forwarding(kind, "one host, remove its `behind` line"),
    },
  ];
}

/** How a host at home becomes one that all others can connect to. */
function forwarding(kind: Carrier | "both", to: string): string {
  const ports = { wireguard: "WireGuard's port", tinc: "tinc's port", both: "both ports" };
  return `forward ${ports[kind]} to ${to}, and write its router's public name as \`address\`, and the present address as \`ssh\``;
}

/**
 * A host behind NAT connects to the hosts that are not, and cannot reach a private address in
 * another home. This is only a warning, since its router may be inside their network, as the
 * routers between an overlay's machines are.
 */
function privateWarnings(
  { hosts, inventory, isRefused }: Draft,
  { isOverlaid }: ValidationContext,
): Finding[] {
  const { kind } = inventory.mesh ?? {};
  const open = hosts.filter(
    ({ name, behind }) => behind === undefined && !isRefused(["hosts", name, "behind"]),
  );
  const unreached = open.filter(
    ({ name, address = "" }) => isPrivate(address) && !isOverlaid(["hosts", name, "address"]),
  );
  // Without any `behind`, several private networks beside a rented server suggest several homes.
  const isScattered =
    open.some(({ facing, address = "" }) => facing === "internet" && !isPrivate(address)) &&
    new Set(unreached.map(({ address }) => networkOf(`${address}/24`))).size > 1;
  if (kind === undefined || (open.length === hosts.length && !isScattered)) return [];
  const relay = open.find((host) => !unreached.includes(host)) ?? unreached[0];
  const router = hosts.find(({ behind }) => behind !== undefined)?.behind ?? "home";
  // tinc routes through any host that both reach.
  return unreached
    .filter((host) => kind !== "tinc" || host === relay)
    .map((host) => ({
      path: ["hosts", host.name, "address"],
      reason:
        `${host.address} is a private address, which hosts behind the router of another home cannot reach; ` +
        (host === relay
          ? `${forwarding(kind, host.name)}, or write \`behind: ${router}\` if it is in that home too`
          : "add your name for this host's router, like `behind: home`"),
      warning: true,
    }));
}

/**
 * A laptop that is away reaches the hosts at home through one on the internet. With WireGuard, that
 * relays only to hosts that are declared to be behind a router.
 */
function unrelayedFindings({ hosts, inventory, isRefused }: Draft): Finding[] {
  const peers = Object.entries(inventory.peers ?? {});
  const [roaming] = peers.find(([, peer]) => peer?.behind === undefined) ?? [];
  const open = hosts.filter(({ behind }) => behind === undefined);
  const outside = open.find(
    ({ facing, address = "" }) => facing === "internet" && !isPrivate(address),
  );
  const { kind = "tinc", endpoint } = inventory.mesh ?? {};
  if (endpoint !== undefined || isRefused(["mesh", "endpoint"])) return [];
  if (kind === "tinc" || roaming === undefined || outside === undefined) return [];
  return open
    .filter(({ address = "", jump }) => isPrivate(address) && jump === undefined)
    .filter(({ name }) => !isRefused(["hosts", name, "behind"]))
    .map(({ name, address }) => ({
      path: ["hosts", name, "behind"],
      reason:
        `is missing, but ${roaming} cannot reach ${address} while it is away; write your name for the router, like ` +
        `behind: home, and ${outside.name} relays between them`,
    }));
}

/** If no host is behind the router that a peer names, the name must be a mistake. */
function peerFindings({ hosts, inventory, isRefused }: Draft): Finding[] {
  const routers = [...new Set(hosts.flatMap(({ behind }) => behind ?? []))];
  return Object.entries(inventory.peers ?? {}).flatMap(([name, peer]): Finding[] => {
    const behind = peer?.behind;
    if (behind === undefined || routers.includes(behind)) return [];
    if (isRefused(["hosts"]) || hosts.some((host) => isRefused(["hosts", host.name, "behind"])))
      return [];
    const instead = routers.length === 0 ? "remove the line" : didYouMean(behind, routers);
    const reason = `no host is behind ${shown(behind)}; ${instead}`;
    return [{ path: ["peers", name, "behind"], reason }];
  });
}

export function dynamicDnsFaults({ mesh }: Site, secrets: Secrets): ComponentFault[] {
  if (mesh.endpoint?.dynamicDns === undefined || secrets.get(dynamicDnsSetting)) return [];
  const reason = `has no password or token in the stack's configuration; run "npx croft secret set ${dynamicDnsSetting}"`;
  return [{ path: "mesh.dynamicDns", reason }];
}

const finding = (reason: string, ...fields: string[]): Finding[] => [
  { path: ["mesh", ...fields], reason },
];

/** Faults of `mesh.endpoint`, and of the fields that go with it. */
function endpointFindings(draft: Draft): Finding[] {
  const { inventory, hosts, isRefused } = draft;
  const { mesh = {} } = inventory;
  if (isRefused(["mesh", "endpoint"])) return [];
  if (mesh.endpoint === undefined)
    return (["endpointHost", "dynamicDns"] as const)
      .filter((field) => mesh[field] !== undefined)
      .flatMap((field) =>
        finding(
          "needs the router's public name; add `endpoint: home.example.org` to `mesh`, or remove this",
          field,
        ),
      );
  if (hosts.length > 0 && hosts.every(({ facing }) => facing === "internet"))
    return finding(
      "no host is at home, so the router could forward to none; remove it",
      "endpoint",
    );
  return [...hostFindings(draft), ...dynamicDnsFindings(draft)];
}

function hostFindings({ inventory, hosts, isRefused }: Draft): Finding[] {
  const name = inventory.mesh?.endpointHost;
  if (name === undefined || isRefused(["hosts"]) || isRefused(["hosts", name])) return [];
  const atHome = hosts.filter(({ facing }) => facing === "home").map((host) => host.name);
  if (atHome.includes(name)) return [];
  return finding(
    `no host at home is called ${shown(name)}; ${didYouMean(name, atHome)}`,
    "endpointHost",
  );
}

function dynamicDnsFindings({ inventory, isRefused }: Draft): Finding[] {
  const { endpoint = "", dynamicDns } = inventory.mesh ?? {};
  if (dynamicDns === undefined) return [];
  if (parseAddress(endpoint))
    return finding(
      `${endpoint} is an address, but \`dynamicDns\` keeps a name current; write one like home.example.org`,
      "endpoint",
    );
  const { provider, username } = dynamicDns;
  if (provider === undefined || isRefused(["mesh", "dynamicDns", "username"])) return [];
  if ((provider === "duckdns") === (username === undefined)) return [];
  const reason =
    provider === "duckdns"
      ? "Duck DNS has only a token, which is the stack secret `dynamicDnsPassword`; remove this"
      : provider === "cloudflare"
        ? "is missing; write a line like `username: example.org`, with the name of the zone"
        : "is missing; write a line like `username: me@example.org`";
  return finding(reason, "dynamicDns", "username");
}
