import { servesData, stagesOf } from "../../components/addons/power/order";
import { isNode, type Host, type Site } from "../../inventory/site";

/** What is done at once; the next step waits for its end. */
export type Step =
  | { readonly act: "shut down" | "switch on"; readonly hosts: readonly Host[] }
  /** Pods move to other nodes, or may come back. */
  | { readonly act: "drain" | "admit pods to"; readonly hosts: readonly Host[] }
  /**
   * Containers need the shared storage to stop cleanly, and mounts to be unmounted, also on hosts
   * that go off after it.
   */
  | { readonly act: "settle"; readonly hosts: readonly Host[] }
  /** Ceph leaves all data where they are, although disks are missing; or no longer. */
  | { readonly act: "hold data" | "release data" }
  | { readonly act: "await site" };

/**
 * Switches hosts off that are on. @param entireSite the site is to end, so pods have nowhere to go
 */
export function planOff(site: Site, hosts: readonly Host[], entireSite: boolean): Step[] {
  const stages = stagesOf(site, hosts);
  const stored = stages.findIndex((stage) => stage.some((host) => servesData(site, host)));
  const late = stored < 0 ? [] : stages.slice(stored + 1).flat();
  const disks = site.storage?.virtualDisks ?? [];
  const writers = late.filter(
    (candidate) => isNode(candidate) || disks.some(({ host }) => host === candidate.name),
  );
  return [
    ...(entireSite ? [] : podSteps("drain", site, hosts)),
    ...(hosts.some(isStorage) ? [{ act: "hold data" } as const] : []),
    ...stages.flatMap((stage, n): Step[] => [
      ...(n === stored && writers.length > 0 ? [{ act: "settle", hosts: writers } as const] : []),
      { act: "shut down", hosts: stage },
    ]),
  ];
}

export interface Found {
  /** Those that are on already, after a run that ended half-way. */
  readonly isOn: (host: Host) => boolean;
  /** Whether the site is to work afterwards, and not only these hosts. */
  readonly entireSite: boolean;
}

/** Switches hosts on, the other way round. */
export function planOn(site: Site, hosts: readonly Host[], { isOn, entireSite }: Found): Step[] {
  const stages = stagesOf(site, hosts).reverse();
  const stored = stages.findLastIndex((stage) => stage.some(isStorage));
  return [
    ...stages.flatMap((stage, n): Step[] => {
      const dark = stage.filter((host) => !isOn(host));
      return [
        ...(dark.length === 0 ? [] : [{ act: "switch on", hosts: dark } as const]),
        // Before the hosts that follow: their pods write.
        ...(n === stored ? [{ act: "release data" } as const] : []),
      ];
    }),
    ...(entireSite ? [] : podSteps("admit pods to", site, hosts)),
    ...(entireSite && hosts.some(isNode) ? [{ act: "await site" } as const] : []),
  ];
}

/** None if no control plane stays: it would take the others to move pods. */
function podSteps(act: "drain" | "admit pods to", site: Site, hosts: readonly Host[]): Step[] {
  const names = hosts.map(({ name }) => name);
  const stays = site.hosts.some(
    ({ name, roles, state }) =>
      roles.includes("control-plane") && state === "present" && !names.includes(name),
  );
  const nodes = hosts.filter(isNode);
  return stays && nodes.length > 0 ? [{ act, hosts: nodes }] : [];
}

function isStorage({ roles }: Host): boolean {
  return roles.includes("storage");
}
