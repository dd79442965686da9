import type { Draft, DraftHost } from "../draft";
import type { Finding, Path } from "../fault";
import type { Written } from "./scalars";

/** A layer's part in validating the inventory. All of it is pure. */
export interface LayerValidation {
  /** Faults that only show when values are compared. */
  readonly findings?: (draft: Draft, context: ValidationContext) => Finding[];
  /** Networks that the layer reserves. */
  readonly networks?: (draft: Draft) => OwnNetwork[];
  /** Ports that its daemons listen on at a host, on all addresses. */
  readonly listeners?: (draft: Draft, host: DraftHost) => Listener[];
}

/** What is found at a chart's path. */
export type ChartPlace = "chart" | "manifests" | "absent" | "unreadable" | "no-chart";

/** What validators need besides the draft. */
export interface ValidationContext {
  readonly isOverlaid: (path: Path) => boolean;
  /** Whether the inventory is read for a twin, without its outside endpoints. */
  readonly isTwin: boolean;
  readonly chartAt: (path: string) => ChartPlace;
  readonly written: readonly Written[];
  /** The validation of every layer. */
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
