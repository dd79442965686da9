import type { Draft, DraftHost } from "../draft";
import type { Finding, Path } from "../fault";
import type { Written } from "./scalars";

/** What the inventory's reader is told about a layer. All of it is pure. */
export interface LayerValidation {
  /** Faults that only show when values are compared. */
  readonly findings?: (draft: Draft, around: ValidationContext) => Finding[];
  /** Networks that it takes for itself. */
  readonly networks?: (draft: Draft) => OwnNetwork[];
  /** Ports that its programs listen on at a host, on all addresses. */
  readonly listeners?: (draft: Draft, host: DraftHost) => Listener[];
}

/** What is found at a chart's path. */
export type ChartPlace = "chart" | "absent" | "unreadable" | "no-chart";

/** What the checks need besides the draft. */
export interface ValidationContext {
  readonly isOverlaid: (path: Path) => boolean;
  readonly chartAt: (path: string) => ChartPlace;
  readonly written: readonly Written[];
  /** Those of all layers. */
  readonly layers: readonly LayerValidation[];
}

export interface OwnNetwork {
  readonly path: Path;
  /** "the pod network" */
  readonly label: string;
  readonly written: string | undefined;
  /** @default absent: it must be written */
  readonly usual?: string;
}

export interface Listener {
  readonly port: number;
  readonly protocol: "tcp" | "udp";
  /** "etcd", "releases.visits". */
  readonly who: string;
}

export function tcp(who: string, ...ports: readonly number[]): Listener[] {
  return ports.map((port) => ({ port, protocol: "tcp", who }));
}
