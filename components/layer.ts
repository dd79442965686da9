import type { LayerValidation } from "../inventory/validate/contract";
import type { Host, Site } from "../inventory/site";

/** A layer's part in validating the inventory and preparing hosts. All of it is pure. */
export interface Layer extends LayerValidation {
  readonly preparation?: PreparationOf;
}

/** A layer's share in the resources that a host has once for all layers. It is in place before any layer's own resources. */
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
  /** Ports that it listens on outside the mesh too, but only for the home. `firewall` closes them to the internet over IPv6. */
  readonly privatePorts?: readonly number[];
  /** Ports outside the cluster that `firewall` keeps this host's pods from connecting to. */
  readonly closedToPods?: readonly number[];
  /** TCP ports of single hosts that `firewall` keeps this host's pods from connecting to. */
  readonly endpointsClosedToPods?: readonly { readonly address: string; readonly port: number }[];
  /** Its TCP ports that `firewall` closes to all but the cluster's nodes and pods, and so to the rest of the mesh too. */
  readonly clusterOnlyPorts?: readonly number[];
  /** Network interfaces from which the firewall accepts everything else. */
  readonly trustedInterfaces?: readonly string[];
  /** Units that write packet filter rules of their own, and are restarted if the firewall's were flushed. */
  readonly ruleUnits?: readonly string[];
  /**
   * Files by path, including complete configurations. They are written before the packages, which start their daemons at
   * once.
   */
  readonly files?: Readonly<Record<string, string>>;
}

/** Empty for a host that the layer does not use. */
export type PreparationOf = (site: Site, host: Host) => Preparation;
