import type { Draft, DraftHost } from "../draft";
import type { Finding, Path } from "../fault";
import type { Parsed } from "../parse";
import type { Section } from "../sections";
import type { Site } from "../site";
import type { Source } from "../source";
import type { Written } from "./scalars";

/** A layer's part in reading the inventory. All of it is pure. */
export interface InventoryLayer {
  readonly section?: Section;
  /**
   * Writes out what its fields stand for, before the inventory is validated.
   * @param textAt reads a file of the project; undefined if it cannot
   */
  readonly expand?: (written: Source, textAt: (path: string) => string | undefined) => Parsed;
  /** Adds to its section what follows from the other sections. */
  readonly complete?: (site: Site) => Site;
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
  readonly layers: readonly InventoryLayer[];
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
