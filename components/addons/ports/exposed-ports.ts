import type { Path } from "#inventory/fault";
import { type Host, isNode } from "#inventory/site";
import type { Exposure } from "../../releases/schema/expose";

type Entry = { readonly [Field in keyof Exposure]?: Exposure[Field] | undefined };

/** A release of a site or of a draft. */
interface Written {
  readonly expose?: Entry | readonly (Entry | undefined)[] | undefined;
  readonly atAddress?: readonly (string | undefined)[] | undefined;
}

/** A port that a release exposes to its clients. */
export interface ExposedPort {
  readonly release: string;
  readonly port: number;
  readonly from: "home" | "internet";
  /**
   * The port on the nodes. If undefined, `port` on their mesh addresses is routed to the Service.
   */
  readonly nodePort: number | undefined;
  readonly service: string;
  readonly servicePort: number;
  /** The entry as written, its path in the inventory, and the field that claims the port. */
  readonly entry: Entry;
  readonly path: Path;
  readonly field: "port" | "tlsNodePort";
}

export const isWebPort = (port: number): boolean => port === 80 || port === 443;

/** In the order in which they are written. */
export function exposedPorts(release: string, { expose }: Written = {}): ExposedPort[] {
  return [expose].flat().flatMap((entry, index): ExposedPort[] => {
    if (entry?.port === undefined) return [];
    const { port, nodePort, tlsNodePort, service = release, servicePort = port } = entry;
    const from = entry.from ?? (isWebPort(port) ? "internet" : "home");
    const path = ["releases", release, "expose", ...(Array.isArray(expose) ? [index] : [])];
    const shared = { release, from, service, servicePort, entry, path };
    const first: ExposedPort = { ...shared, port, nodePort, field: "port" };
    return tlsNodePort === undefined
      ? [first]
      : [first, { ...shared, port: 443, nodePort: tlsNodePort, field: "tlsNodePort" }];
  });
}

/**
 * The hosts at which clients reach a port: the balancers that may expose it, or else the nodes that
 * may.
 */
export function entryHostsOf<Some extends Pick<Host, "roles" | "facing">>(
  hosts: readonly Some[],
  { from }: Pick<ExposedPort, "from">,
): readonly Some[] {
  const allowed = hosts.filter(({ facing }) => from === "internet" || facing === "home");
  const balancers = allowed.filter(({ roles }) => roles.includes("load-balancer"));
  return balancers.length > 0 ? balancers : allowed.filter(isNode);
}

/** The Services that answer at a release's address, each once. */
export function servicesAtAddress(release: string, written: Written): string[] {
  const named =
    written.atAddress?.filter((name) => name !== undefined) ??
    exposedPorts(release, written).map(({ service }) => service);
  return named.length === 0 ? [release] : [...new Set(named)];
}
