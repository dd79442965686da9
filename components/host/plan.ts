import { type Host, isNode, type Site } from "../../inventory/site";
import { apiMeshAddresses, apiName } from "../common/api-endpoint";
import type { Layer } from "../layer";
import type { Demand } from "./capacity";
import {
  type FirewallPlan,
  type HomeFirewallPlan,
  planFirewall,
  planHomeFirewall,
} from "./firewall";

export interface HostPlan {
  /**
   * Debian packages of all layers, sorted. It is a single list because apt cannot run twice at a
   * time on a host, and each start costs seconds.
   */
  readonly packages: readonly string[];
  /** Files that must exist before the packages are installed, by path. */
  readonly files: Readonly<Record<string, string>>;
  readonly minimumMemoryMiB: number;
  readonly demand: Demand;
  /** Whether pods run here, which requires routing between interfaces and no swap. */
  readonly clusterNode: boolean;
  /** Kernel modules, sorted. */
  readonly modules: readonly string[];
  readonly parameters: Readonly<Record<string, string>>;
  readonly names: readonly HostNames[];
  /** @default absent: it does not face the internet */
  readonly firewall?: FirewallPlan;
  /** @default absent: it faces the internet, or the network around it is trusted */
  readonly homeFirewall?: HomeFirewallPlan;
  /** @default absent: the site has no `firewall` */
  readonly watchdog?: { readonly ruleUnits: readonly string[] };
}

/** One line of /etc/hosts. */
export interface HostNames {
  readonly address: string;
  readonly names: readonly string[];
}

/** Everything about a host that the layers above rely on. @param host one of the site's */
export function planHost(layers: readonly Layer[], site: Site, host: Host): HostPlan {
  const shares = layers.map(({ preparation }) => preparation?.(site, host) ?? {});
  const firewall = planFirewall(site, host, shares);
  const homeFirewall = planHomeFirewall(site, host, shares);
  return {
    packages: sorted(shares.flatMap(({ packages = [] }) => packages)),
    files: Object.assign({}, ...shares.map(({ files }) => files)),
    minimumMemoryMiB: shares.reduce((sum, { memoryMiB = 0 }) => sum + memoryMiB, 0),
    demand: {
      cpus: Math.max(...shares.map(({ cpus = 1 }) => cpus)),
      freeGiB: shares.reduce((sum, { freeGiB = 0 }) => sum + freeGiB, 0),
    },
    clusterNode: isNode(host),
    modules: sorted(shares.flatMap(({ modules = [] }) => modules)),
    parameters: Object.assign({}, ...shares.map(({ parameters }) => parameters)),
    names: planNames(site, host),
    ...(firewall === undefined ? {} : { firewall }),
    ...(homeFirewall && { homeFirewall }),
    ...(site.firewall && {
      watchdog: { ruleUnits: shares.flatMap((share) => share.ruleUnits ?? []) },
    }),
  };
}

function sorted(names: readonly string[]): string[] {
  return [...new Set(names)].sort();
}

/**
 * Every managed host by its mesh address, which identifies it inside the cluster, the neighbours,
 * and the API's name. The first name of a line is the full one. @see hostname(1), "The FQDN"
 */
function planNames(site: Site, host: Host): HostNames[] {
  const full = (name: string) => (site.domain === undefined ? [] : [`${name}.${site.domain}`]);
  const hosts = site.hosts.map(({ name, meshAddress }) => ({ name, address: meshAddress }));
  const names = [...hosts, ...(site.neighbours ?? [])].map(({ name, address }) => ({
    address,
    names: [...full(name), name],
  }));
  const api = site.kubernetes === undefined ? [] : apiMeshAddresses(site, host);
  return [...names, ...api.map((address) => ({ address, names: [apiName(site)] }))];
}
