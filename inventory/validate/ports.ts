import { defaults } from "../defaults";
import type { Draft, DraftHost } from "../draft";
import type { Finding, Path } from "../fault";
import type { Host } from "../site";
import { positionKey } from "../source";
import { type InventoryLayer, type Listener, tcp } from "./contract";

/**
 * If two daemons use one port, the second does not start. If that is sshd, nobody can log in any
 * more.
 */
export function portFindings(draft: Draft, layers: readonly InventoryLayer[]): Finding[] {
  const all = [...sshFindings(draft, layers), ...carrierFindings(draft, layers)];
  // A port set in a class or for the mesh is one mistake, however many hosts it affects.
  return [
    ...new Map(all.toReversed().map((finding) => [positionKey(finding.path), finding])).values(),
  ];
}

function sshFindings(draft: Draft, layers: readonly InventoryLayer[]): Finding[] {
  const { hosts, inventory } = draft;
  // If tinc's port is the default, SSH's is the one that was chosen, so that one is reported.
  const tinc = inventory.mesh?.tincPort === undefined ? carriers(draft) : [];
  return hosts.flatMap((host): Finding[] => {
    const own = inventory.hosts?.[host.name]?.port !== undefined;
    const path: Path = own
      ? ["hosts", host.name, "port"]
      : ["classes", host.className ?? "", "port"];
    const taken = [...listeners(draft, layers, host), ...tinc].find(
      ({ port, protocol }) => protocol === "tcp" && port === host.port,
    );
    if (taken !== undefined) {
      const reason = `${host.port} is taken by ${taken.who} on ${host.name}; write another`;
      return [{ path, reason }];
    }
    if (!host.roles.includes("storage") || !isClosedToCeph(host)) return [];
    const reason = `Ceph connects to storage hosts on port ${defaults.sshPort} only; let the SSH server of ${host.name} listen there too, and write ${defaults.sshPort}`;
    return [{ path, reason }];
  });
}

/**
 * Whether Ceph's orchestrator, which knows only SSH's default port, would find no server. Behind a
 * router, another port may be one that the router forwards, unless a jump host connects to it from
 * inside.
 */
export function isClosedToCeph({ port, behind, jump, ssh }: DraftHost | Host): boolean {
  const forwarded = (behind !== undefined || ssh !== undefined) && jump === undefined;
  return port !== defaults.sshPort && !forwarded;
}

function carrierFindings(draft: Draft, layers: readonly InventoryLayer[]): Finding[] {
  const { hosts, inventory } = draft;
  const field = { WireGuard: "port", tinc: "tincPort" } as const;
  return carriers(draft).flatMap(({ who, port, protocol }): Finding[] => {
    const name = field[who as keyof typeof field];
    if (inventory.mesh?.[name] === undefined) return [];
    for (const host of hosts) {
      const ssh: Listener = { port: host.port, protocol: "tcp", who: "SSH" };
      const taken = [ssh, ...listeners(draft, layers, host)].find(
        (listener) => listener.protocol === protocol && listener.port === port,
      );
      if (taken !== undefined) {
        const reason = `${port} is taken by ${taken.who} on ${host.name}; write another`;
        return [{ path: ["mesh", name], reason }];
      }
    }
    return [];
  });
}

/** Ports that the mesh itself listens on. */
function carriers({ inventory }: Draft): Listener[] {
  const { kind, port = defaults.meshPort, tincPort = defaults.tincPort } = inventory.mesh ?? {};
  const wireguard: Listener[] = [{ port, protocol: "udp", who: "WireGuard" }];
  const tinc = (["tcp", "udp"] as const).map((protocol) => ({
    port: tincPort,
    protocol,
    who: "tinc",
  }));
  return [
    ...(kind === "wireguard" || kind === "both" ? wireguard : []),
    ...(kind === "tinc" || kind === "both" ? tinc : []),
  ];
}

/** Every port that a host listens on: those of SSH, of the mesh and of these layers. */
export function allListeners(
  draft: Draft,
  layers: readonly InventoryLayer[],
  host: DraftHost,
): Listener[] {
  // Behind a router's forwarded port, sshd has its default one.
  const forwarded = host.jump === undefined && (host.behind ?? host.ssh) !== undefined;
  const ssh = tcp("SSH", host.port, ...(forwarded ? [defaults.sshPort] : []));
  return [...ssh, ...carriers(draft), ...listeners(draft, layers, host)];
}

/** Other ports that a host listens on. */
function listeners(draft: Draft, layers: readonly InventoryLayer[], host: DraftHost): Listener[] {
  return layers.flatMap((layer) => layer.listeners?.(draft, host) ?? []);
}
