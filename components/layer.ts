import type { ArtifactSources } from "../artifacts/resolve";
import type { InventoryLayer } from "../inventory/validate/contract";
import type { Host, Site } from "../inventory/site";
import type { Topics } from "./common/health-topic";
import type { LayerDescribers } from "./common/plugin-descriptions";
import type { ComponentFault } from "./common/refuse";
import type { Secrets } from "./common/secrets";

/** All that the rest of Croft asks of a layer, besides its component. All of it is pure. */
export interface Layer extends InventoryLayer {
  readonly preparation?: PreparationOf;
  /** Its secrets in the stack, for the reference. A name that ends in capitals stands for many. */
  readonly secrets?: Readonly<Record<string, string>>;
  /** Those that the site needs and the stack lacks, each with the command that sets it. */
  readonly secretFaults?: (site: Site, secrets: Secrets) => ComponentFault[];
  /** What it would download from the catalogue, but the lock file has no matching hash for. */
  readonly downloadFaults?: (site: Site, sources: ArtifactSources) => ComponentFault[];
  /** For the resources that it takes from other plugins, by the type of their component. */
  readonly describers?: Readonly<Record<string, LayerDescribers>>;
  /** The checks that decide whether the site works, by their names in `status --json`. */
  readonly health?: Topics;
  /** Checks that only `status` makes. One with the name of an earlier one adds to its line. */
  readonly status?: Topics;
}

/**
 * A layer's share in the resources that a host has once for all layers. It is in place before any
 * layer's own resources.
 */
export interface Preparation {
  /** Debian packages. */
  readonly packages?: readonly string[];
  /** Memory in MiB that the layer uses on an idle host. */
  readonly memoryMiB?: number;
  /** The least number of CPUs. */
  readonly cpus?: number;
  /** Free disk space in GiB that the layer needs on a new host. */
  readonly freeGiB?: number;
  /** Kernel modules. */
  readonly modules?: readonly string[];
  /** Kernel parameters, as sysctl names them. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** Ports that the firewall of a host that faces the internet opens. */
  readonly tcpPorts?: readonly number[];
  readonly udpPorts?: readonly number[];
  /**
   * Ports that it listens on outside the mesh too, but only for the home. `firewall` closes them to
   * the internet over IPv6.
   */
  readonly privatePorts?: readonly number[];
  /** Ports outside the cluster that `firewall` keeps this host's pods from connecting to. */
  readonly closedToPods?: readonly number[];
  /** TCP ports of single hosts that `firewall` keeps this host's pods from connecting to. */
  readonly endpointsClosedToPods?: readonly { readonly address: string; readonly port: number }[];
  /**
   * Its TCP ports that `firewall` closes to all but the cluster's nodes and pods, and so to the
   * rest of the mesh too.
   */
  readonly clusterOnlyPorts?: readonly number[];
  /** Network interfaces from which the firewall accepts everything else. */
  readonly trustedInterfaces?: readonly string[];
  /**
   * Units that write packet filter rules of their own, and are restarted if the firewall's were
   * flushed.
   */
  readonly ruleUnits?: readonly string[];
  /**
   * Files by path, including complete configurations. They are written before the packages, which
   * start their daemons at once.
   */
  readonly files?: Readonly<Record<string, string>>;
}

/** Empty for a host that the layer does not use. */
export type PreparationOf = (site: Site, host: Host) => Preparation;
