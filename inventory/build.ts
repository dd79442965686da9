import { withAllReleases } from "../components/data/backups/schema/all-releases";
import { sections } from "../components/schema";
import { defaults } from "./defaults";
import type { Draft, DraftHost } from "./draft";
import { canonical } from "./network";
import type { Inventory } from "./schema/inventory";
import { withoutComment } from "./schema/ssh-key";
import { sectionFacts } from "./sections";
import type { Host, Power, Site } from "./site";
import { sortedEntries } from "./sorted-entries";

/** The site that an inventory without faults describes, with all defaults filled in. */
export function siteOf(inventory: Inventory, draft: Draft): Site {
  return withAllReleases({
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
    ...sectionFacts(sections, inventory),
    artifacts: {
      lock: inventory.artifacts?.lock ?? defaults.lock,
      ...(inventory.artifacts?.mirror && { mirror: inventory.artifacts.mirror }),
    },
    timeServers: inventory.timeServers ?? [...defaults.timeServers],
  });
}

export const hostsOf = ({ hosts }: Draft): Host[] => hosts.map((host) => hostOf(host, hosts));

function hostOf(host: DraftHost, all: readonly DraftHost[]): Host {
  const jump = all.find(({ name }) => name === host.jump);
  return {
    name: host.name,
    className: present(host.className),
    architecture: present(host.architecture),
    roles: host.roles,
    // Normalised, because hosts report this form, certificates accept only lower-case names, and names are compared.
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
