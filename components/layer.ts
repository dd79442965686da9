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
  /** Network interfaces from which that firewall accepts everything. */
  readonly trustedInterfaces?: readonly string[];
  /**
   * Files by path, including complete configurations. They are written before the packages, which start their daemons at
   * once.
   */
  readonly files?: Readonly<Record<string, string>>;
}

/** Empty for a host that the layer does not use. */
export type PreparationOf = (site: Site, host: Host) => Preparation;
