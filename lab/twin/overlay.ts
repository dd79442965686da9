import { stringify } from "yaml";
import type { Unavailable } from "../../inventory/twin/substitutes";
import { twinVirtualIp, type TwinPlan } from "./plan";
import type { TwinServices } from "./service-addresses";

/** Where the stack's artifacts come from in the lab. */
export interface MirrorFacts {
  /** Path of the lock file with the hashes of what the mirror serves. */
  readonly lock: string;
  readonly http: string;
  readonly registry: string;
  /**
   * The version of Ceph that the mirror has in place of the inventory's.
   * @default absent: it has the inventory's
   */
  readonly ceph?: string;
  /** What neither the mirror nor upstream provides. @default nothing */
  readonly unavailable?: Unavailable;
}

/**
 * What the twin overrides in an inventory, as YAML that Croft merges over it: how to reach the
 * hosts, the workstation's architecture instead of the real one, and where artifacts come from.
 * @param hostKeys public host keys by host name
 * @param virtualIp the inventory's, if it has one
 * @param mirror absent if no mirror is running; the inventory's own settings apply then
 */
export function renderOverlay(
  plan: TwinPlan,
  hostKeys: ReadonlyMap<string, string>,
  architecture: string,
  virtualIp?: string,
  mirror?: MirrorFacts,
  services: TwinServices = {},
): string {
  const hosts = Object.fromEntries(
    plan.hosts.map((host) => {
      const hostKey = hostKeys.get(host.name);
      if (hostKey === undefined) {
        throw new Error(`no host key for ${host.name}`);
      }
      return [host.name, { address: host.address, port: 22, user: "root", hostKey, architecture }];
    }),
  );
  const artifacts = mirror && {
    lock: mirror.lock,
    mirror: { http: mirror.http, registry: mirror.registry },
  };
  const storage = mirror?.ceph === undefined ? undefined : { version: mirror.ceph };
  const kubernetes = virtualIp && {
    ...services.kubernetes,
    address: twinVirtualIp(virtualIp, plan.network),
  };
  return (
    `# Written by the lab for its twin of stack ${plan.stack}; every "up" rewrites it.\n` +
    stringify(
      {
        twinNetwork: plan.network.subnet,
        ...(Object.keys(mirror?.unavailable ?? {}).length > 0 && {
          twinLacks: mirror!.unavailable,
        }),
        hosts,
        ...services,
        ...(kubernetes && { kubernetes }),
        ...(storage && { storage }),
        ...(artifacts && { artifacts }),
      },
      { lineWidth: 0 },
    )
  );
}

/** Converts Node's name for an architecture to Debian's, which inventories use. */
export function debianArchitecture(nodeArchitecture: string): string {
  return nodeArchitecture === "x64" ? "amd64" : nodeArchitecture;
}
