import { layers } from "#components/layers";
import type { ChartPlace } from "#inventory/validate/contract";
import { InventoryError } from "#inventory/inventory-error";
import { type Examination, examine, readSite } from "#inventory/read";
import { type Edit, edited, faultsOf } from "./base";

/**
 * One mistake, as an edit of the base inventory or as a text of its own, and all faults reported
 * for it.
 */
export type FaultCase = {
  readonly title: string;
  readonly faults: readonly string[];
  /** Of an inventory without faults. @default none */
  readonly warnings?: readonly string[];
} & ({ readonly edits: readonly Edit[] } | { readonly text: string });

export interface FaultCases {
  readonly subject: string;
  readonly cases: readonly FaultCase[];
}

/** Mistakes about one subject. */
export function faultCases(subject: string, cases: readonly FaultCase[]): FaultCases {
  return { subject, cases };
}

/** What the cases assume about the project's folder. */
export function chartAt(path: string): ChartPlace {
  return /^(charts|artifacts.charts.ghcr.io).absent/.test(path)
    ? "absent"
    : path === "charts/folder"
      ? "no-chart"
      : "chart";
}

/** All faults reported for a case. */
export function reportedFor(faultCase: FaultCase): string[] {
  return faultsOf(textOf(faultCase), { chartAt });
}

export function textOf(faultCase: FaultCase): string {
  return "text" in faultCase ? faultCase.text : edited(faultCase.edits);
}

/** The warnings that the reader gives, whether or not it accepts the text. */
export function warningsOf(text: string, overlay?: string): string[] {
  const lines: string[] = [];
  const over = overlay && { overlay: { file: "overlay.yaml", text: overlay } };
  try {
    readSite(layers, { inventory: { file: "site.yaml", text }, ...over }, (line) =>
      lines.push(line),
    );
  } catch (error) {
    if (!(error instanceof InventoryError)) throw error;
  }
  return lines;
}

/** Faults and warnings of a text. */
export function examined(text: string): Pick<Examination, "faults" | "warnings"> {
  try {
    const { faults, warnings } = examine(layers, {
      inventory: { file: "site.yaml", text },
      chartAt,
    });
    return { faults, warnings };
  } catch (error) {
    if (!(error instanceof InventoryError)) throw error;
    return { faults: error.faults, warnings: [] };
  }
}
