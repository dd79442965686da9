import { type Host, mountingHosts, type Site } from "../../inventory/site";
import { planNfs } from "./nfs/plan";

/**
 * A filesystem that several hosts have at the same path. Layers that use one need not know which
 * layer provides it.
 */
export interface SharedFiles {
  /** Distinguishes this filesystem from others at the same mount point: "nas:/volume1/home". */
  readonly source: string;
  readonly mountPoint: string;
  /** The hosts that have it mounted, in name order. */
  readonly hosts: readonly Host[];
  /** Whether it is mounted on first access. Otherwise, the folder may be empty after a boot. */
  readonly onDemand: boolean;
  /**
   * The one host that has the files on its own disk, and where. @default absent: no single one does
   */
  readonly origin?: { readonly host: Host; readonly directory: string };
}

/** Sections of the inventory that give a site such a filesystem. */
export const sharingSections = ["storage", "nfs"] as const;

/** The best one first: CephFS stays available whichever host fails. */
export function sharedFilesOf(site: Site): SharedFiles[] {
  return [...ofCeph(site), ...ofNfs(site)];
}

function ofCeph({ hosts, storage }: Site): SharedFiles[] {
  if (storage === undefined) return [];
  const { name, mountPoint } = storage.filesystem;
  return [
    { source: `the CephFS ${name}`, mountPoint, hosts: mountingHosts(hosts), onDemand: false },
  ];
}

function ofNfs(site: Site): SharedFiles[] {
  const plan = planNfs(site);
  if (plan === undefined) return [];
  const { server, directory, mountPoint, clients, bound } = plan;
  const hosts = site.hosts.filter(
    (host) =>
      [...bound, ...clients].includes(host) || (host === server && directory === mountPoint),
  );
  const source = `${plan.source.name}:${directory}`;
  const origin = server && { host: server, directory };
  return [{ source, mountPoint, hosts, onDemand: true, ...(origin && { origin }) }];
}
