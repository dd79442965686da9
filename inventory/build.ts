import { defaults } from "./defaults";
import type { Draft, DraftHost } from "./draft";
import { canonical } from "./network";
import { inventorySchema } from "./schema/inventory";
import { withoutComment } from "./schema/ssh-key";
import type { SectionFacts } from "./sections";
import type { Host, Power, Site } from "./site";
import { sortedEntries } from "./sorted-entries";
import { valueAt } from "./source";
import type { InventoryLayer } from "./validate/contract";

/** The site that an inventory without faults describes, with all defaults filled in. */
export function siteOf(layers: readonly InventoryLayer[], written: unknown, draft: Draft): Site {
  const inventory = inventorySchema(layers).parse(written);
  const sections = layers
    .flatMap(({ section }) => section ?? [])
    .map(({ name, facts }) => [name, facts(valueAt(inventory, [name]))])
    .filter(([, facts]) => facts !== undefined);
  const site: Site = {
    name: inventory.site,
    hosts: hostsOf(draft),
    peers: sortedEntries(inventory.peers).map(([name, peer]) => ({
      name,
      meshAddress: canonical(peer.mesh),
      ...(peer.behind === undefined ? {} : { behind: peer.behind }),
    })),
    ...(inventory.domain === undefined ? {} : { domain: canonical(inventory.domain) }),
    ...(inventory.neighbours && {
      neighbours: sortedEntries(inventory.neighbours).map(([name, { address, exporter }]) => ({
        name,
        address: canonical(address),
        ...(exporter === undefined ? {} : { exporter }),
      })),
    }),
    ...(inventory.firewall !== false && { firewall: true }),
    ...(Object.fromEntries(sections) as SectionFacts),
    artifacts: {
      lock: inventory.artifacts?.lock ?? defaults.lock,
      ...(inventory.artifacts?.mirror && { mirror: inventory.artifacts.mirror }),
    },
    timeServers: inventory.timeServers ?? [...defaults.timeServers],
  };
  return layers.reduce((partial, { complete }) => complete?.(partial) ?? partial, site);
}

export const hostsOf = ({ hosts }: Draft): Host[] => hosts.map((host) => hostOf(host, hosts));

function hostOf(host: DraftHost, all: readonly DraftHost[]): Host {
  const jump = all.find(({ name }) => name === host.jump);
  return {
    name: host.name,
    className: present(host.className),
    architecture: present(host.architecture),
    roles: host.roles,
    // Normalised, because hosts report this form, certificates accept only lower-case names, and
    // names are compared.
    address: canonical(present(host.address)),
    ...(host.ssh === undefined ? {} : { ssh: canonical(host.ssh) }),
    port: host.port,
    user: host.user,
    hostKey: withoutComment(present(host.hostKey)),
    ...(jump ? { jump: hostOf(jump, all) } : {}),
    ...(host.behind === undefined ? {} : { behind: host.behind }),
    meshAddress: canonical(present(host.mesh)),
    state: host.state,
    facing: host.facing,
    ...(host.power && { power: powerOf(host.power) }),
    disks: host.disks.map(present).sort(),
    ...(host.packages.length === 0 ? {} : { packages: [...host.packages].sort() }),
    labels: Object.fromEntries(sortedEntries(host.labels)),
    // Nodes report a taint without a value as "key:Effect", also one that was set as "key=:Effect".
    taints: host.taints.map((taint) => taint.replace("=:", ":")).sort(),
  };
}

function powerOf(power: NonNullable<DraftHost["power"]>): Power {
  const kind = present(power.kind);
  const address = canonical(present(power.address));
  switch (kind) {
    case "json":
      return { kind, address, page: present(power.page), watts: present(power.watts) };
    case "digital-loggers":
      return { kind, address, outlet: present(power.outlet), user: present(power.user) };
    case "ipmi":
      return { kind, address, user: present(power.user) };
    case "wake-on-lan":
      return { kind, address, mac: present(power.mac) };
    default:
      return { kind, address };
  }
}

function present<Value>(value: Value | undefined): Value {
  if (value === undefined) throw new Error("a site from an inventory with faults");
  return value;
}
