import { relativePath } from "../../inventory/schema/texts";
import { type Listener, tcp } from "../../inventory/validate/contract";
import { mountReason } from "../../inventory/validate/mounts";
import { isClosedToCeph } from "../../inventory/validate/ports";
import { rolesAdvice, roleWithoutSection } from "../../inventory/validate/roles";
import type { Draft, DraftHost } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { shown } from "../../inventory/one-line";
import { didYouMean } from "../../inventory/suggest";
import { stores, tiebreakerOf } from "./monitors";
import { objectsPort } from "./objects";
import { virtualDiskFindings } from "./validate-virtual-disks";
import { defaults, exampleVersion } from "./schema";

/** @see Ceph, "Network Configuration Reference" */
export function storageListeners(
  { inventory, hosts }: Draft,
  { name, roles }: DraftHost,
): Listener[] {
  const stores = roles.includes("storage");
  const objects = inventory.storage?.objects !== undefined;
  return [
    ...(stores || tiebreakerOf(hosts, inventory.storage)?.name === name
      ? tcp("Ceph's monitor", 3300, 6789)
      : []),
    ...(objects && (stores || roles.includes("load-balancer"))
      ? tcp("object storage", objectsPort)
      : []),
  ];
}

export function storageFindings(draft: Draft): Finding[] {
  return [
    ...roleWithoutSection(draft, ["storage"], "storage", sectionAdvice(draft)),
    ...diskFindings(draft),
    ...replicaFindings(draft),
    ...tiebreakerFindings(draft),
    ...outageFindings(draft),
    ...filesystemFindings(draft),
    ...mountingPeerFindings(draft),
    ...userFindings(draft),
    ...virtualDiskFindings(draft),
    ...eraseFindings(draft),
  ];
}

function sectionAdvice({ hosts }: Draft): string {
  const stores = hosts.filter(({ roles }) => roles.includes("storage"));
  const replicas = Math.min(stores.length, defaults.replicas);
  const add = `add \`storage: { version: ${exampleVersion}, replicas: ${replicas}, filesystem: { mountPoint: /srv/home } }\``;
  return stores.every(({ disks }) => disks.length > 0)
    ? add
    : `${add} and the \`disks\` of each such host, or remove the role`;
}

/** An entry that matches nothing would make people believe that it protects or allows something. */
function eraseFindings({ inventory, hosts }: Draft): Finding[] {
  const virtual = Object.keys(inventory.storage?.virtualDisks ?? {});
  const known = [inventory.site, ...virtual, ...hosts.flatMap(({ disks }) => disks)];
  return (inventory.storage?.erase ?? []).flatMap((entry, index) => {
    if (entry === undefined || known.includes(entry)) return [];
    // The entry may be right, and the site's name missing or wrong.
    if (inventory.site === undefined && !entry.startsWith("/")) return [];
    const name = inventory.site === undefined ? "" : ` (${inventory.site})`;
    const reason = `${shown(entry)} is neither this site's name${name} nor a disk of its hosts; write one of these, or remove it`;
    return [{ path: ["storage", "erase", index], reason }];
  });
}

function diskFindings(draft: Draft): Finding[] {
  const { hosts, inventory, rolesKnown, isRefused } = draft;
  return hosts.flatMap((host) => {
    const path = ["hosts", host.name, "disks"];
    const findings: Finding[] = host.disks.flatMap((disk, index) => {
      const first = host.disks.indexOf(disk);
      if (disk === undefined || first === index) return [];
      return [{ path: [...path, index], reason: `${disk} is listed twice; remove one` }];
    });
    if (!rolesKnown || isRefused(path)) return findings;
    const stores = host.roles.includes("storage");
    if (stores && host.disks.length === 0 && inventory.storage !== undefined) {
      findings.push({
        path,
        reason: "the role storage needs a disk; write at least one path under /dev/disk/by-id/",
      });
    }
    if (!stores && host.disks.length > 0) {
      const role = rolesAdvice(draft, ["storage"], (other) => other === host);
      findings.push({
        path,
        reason: `only hosts with the role storage can have disks; ${inventory.storage ? `${role}, or ` : ""}remove them`,
      });
    }
    return findings;
  });
}

/** Ceph is unavailable with fewer replicas than it needs, and without a quorum of monitors. */
function outageFindings({ inventory, hosts, rolesKnown }: Draft): Finding[] {
  const copies = inventory.storage?.replicas ?? defaults.replicas;
  const voter = copies > 1 ? tiebreakerOf(hosts, inventory.storage) : undefined;
  const away = hosts.filter(
    (host) => (host.roles.includes("storage") || host === voter) && host.state !== "present",
  );
  if (inventory.storage === undefined || !rolesKnown || away.length <= (copies > 1 ? 1 : 0))
    return [];
  const reason =
    copies > 1
      ? "stops Ceph, which tolerates only one host down at a time; start the other one first"
      : "stops Ceph, which keeps a single copy of all data; switch the whole site off instead";
  return away
    .filter(({ state }) => state === "stopped")
    .map(({ name }) => ({ path: ["hosts", name, "state"], reason }));
}

function replicaFindings(draft: Draft): Finding[] {
  const { inventory, hosts, rolesKnown, isRefused } = draft;
  const { storage } = inventory;
  const stores = hosts.filter(({ roles }) => roles.includes("storage")).length;
  const replicas = storage?.replicas ?? defaults.replicas;
  if (isRefused(["storage", "replicas"])) return [];
  if (storage === undefined || !rolesKnown || stores >= replicas) return [];
  return [
    {
      path: ["storage", "replicas"],
      reason:
        replicas === 1
          ? `no host has the role storage to keep the copy; give it to one, with \`disks\`: ${rolesAdvice(draft, ["storage"], ({ disks }) => disks.length > 0)}`
          : `${replicas} copies need ${replicas} hosts with the role storage, but there ${stores === 1 ? "is 1" : `are ${stores}`}; ` +
            `add such hosts with \`disks\`${stores === 0 ? "" : `, or write \`replicas: ${stores}\``}`,
    },
  ];
}

function mountingPeerFindings({ inventory, isRefused }: Draft): Finding[] {
  const peers = Object.keys(inventory.peers ?? {});
  const named = inventory.storage?.filesystem?.peers ?? [];
  return named.flatMap((name, index): Finding[] => {
    if (name === undefined || isRefused(["peers"]) || isRefused(["peers", name])) return [];
    const path = ["storage", "filesystem", "peers", index];
    if (named.indexOf(name) < index)
      return [{ path, reason: `${name} is listed twice; remove one` }];
    if (peers.includes(name)) return [];
    const others = peers.filter((peer) => !named.includes(peer));
    const advice = others.length === 0 ? "remove it" : didYouMean(name, others);
    return [{ path, reason: `there is no peer ${shown(name)}; ${advice}` }];
  });
}

function userFindings({ inventory, isRefused }: Draft): Finding[] {
  const path = ["storage", "objects", "users"];
  const users = inventory.storage?.objects?.users;
  if (users === undefined || isRefused(path)) return [];
  if (users.length === 0)
    return [{ path, reason: "is empty; write at least one user, or remove `objects`" }];
  return users.flatMap((name, index): Finding[] => {
    if (name === undefined || users.indexOf(name) === index) return [];
    return [{ path: [...path, index], reason: `${name} is listed twice; remove one` }];
  });
}

function tiebreakerFindings({ inventory, hosts, rolesKnown }: Draft): Finding[] {
  const name = inventory.storage?.tiebreaker;
  if (typeof name !== "string" || !rolesKnown || tiebreakerOf(hosts, inventory.storage)) return [];
  const path = ["storage", "tiebreaker"];
  if (hosts.filter(stores).length !== 2)
    return [{ path, reason: "is only for sites with two storage hosts; remove it" }];
  const host = hosts.find((host) => host.name === name);
  const fault =
    host === undefined
      ? `there is no host ${name}`
      : isClosedToCeph(host)
        ? `Ceph connects by SSH on port 22 only, and ${name} has ${host.port}`
        : `${name} has a monitor already, as a storage host`;
  const other = tiebreakerOf(hosts, {});
  return [
    { path, reason: `${fault}; ${other ? `write \`tiebreaker: ${other.name}\`` : "remove it"}` },
  ];
}

/** The filesystem hides nothing where it is mounted, and its directories have valid names. */
function filesystemFindings(draft: Draft): Finding[] {
  return [...mountFindings(draft), ...directoryFindings(draft)];
}

function mountFindings({ inventory, hosts }: Draft): Finding[] {
  const mountPoint = inventory.storage?.filesystem?.mountPoint;
  const reason = mountPoint === undefined ? undefined : mountReason(mountPoint, hosts);
  return reason === undefined ? [] : [{ path: ["storage", "filesystem", "mountPoint"], reason }];
}

function directoryFindings({ inventory }: Draft): Finding[] {
  const directories = Object.keys(inventory.storage?.filesystem?.directories ?? {});
  return directories.flatMap((directory) => {
    const reason =
      relativePath.safeParse(directory).error?.issues[0]?.message ?? componentReason(directory);
    if (reason === undefined) return [];
    return [{ path: ["storage", "filesystem", "directories", directory], reason }];
  });
}

/** Maximum length of a file name on Linux, in bytes. */
const longestName = 255;

function componentReason(directory: string): string | undefined {
  const names = directory.split("/");
  if (names.includes(".snap"))
    return `${shown(directory)} is where CephFS shows snapshots, so it cannot be created; choose another name`;
  const bytes = Math.max(...names.map((name) => Buffer.byteLength(name)));
  return bytes > longestName
    ? `has a name of ${bytes} bytes, but filesystems allow only ${longestName}; shorten it`
    : undefined;
}
