import { hostsOf, siteOf } from "./build";
import { type Draft, draftOf } from "./draft";
import { type Fault, type Finding, inReadingOrder, type Path, renderFault } from "./fault";
import { type ReadIncluded, withIncludes } from "./include/resolve";
import { InventoryError } from "./inventory-error";
import { isMapping } from "./is-mapping";
import { overlaid } from "./overlay";
import { type Parsed, parseYaml } from "./parse";
import { schemaFindings } from "./schema-findings";
import { inventorySchema } from "./schema/inventory";
import type { Host, Site } from "./site";
import { locate, positionKey, type Source, type SourceText } from "./source";
import { overlaidAsTwin } from "./twin/overlay";
import { crossFindings } from "./validate/all";
import type { ChartPlace, InventoryLayer } from "./validate/contract";

/** The texts of an inventory, and a way to check the charts it names. */
export interface Texts {
  readonly inventory: SourceText;
  /** Merged over the inventory before validation. */
  readonly overlay?: SourceText;
  /** @default no file exists */
  readonly readIncluded?: ReadIncluded;
  /** What is found at a path relative to the project. @default every path is a chart */
  readonly chartAt?: (path: string) => ChartPlace;
  /**
   * The text of a values file; undefined if it cannot be read. It may throw a TextFileError.
   * @default every file is empty
   */
  readonly textAt?: (path: string) => string | undefined;
}

/**
 * Turns the text of an inventory into a site; pure.
 * @param layers the list in components/layers.ts
 * @param warn receives a line for each setting that is valid but probably does not work
 * @throws InventoryError with all faults at once, in reading order
 */
export function readSite(
  layers: readonly InventoryLayer[],
  texts: Texts,
  warn?: (line: string) => void,
): Site {
  const { source, draft, faults, warnings } = examine(layers, texts);
  for (const warning of warnings) warn?.(renderFault(warning));
  if (faults.length > 0) throw new InventoryError(faults);
  return siteOf(layers, source.value, draft);
}

export const isMissingHostKey = ({ path, reason }: Fault): boolean =>
  /^hosts\..*\.hostKey$/.test(path) && reason.startsWith("is missing");

/**
 * The site of an inventory that may lack host keys, for commands that contact no host.
 * @throws InventoryError with all other faults
 */
export function siteWithoutHostKeys({ layers, source, draft, faults }: Examination): Site {
  const others = faults.filter((fault) => !isMissingHostKey(fault));
  if (others.length > 0) throw new InventoryError(others);
  const hosts = draft.hosts.map((host) => ({ hostKey: "", ...host }));
  return siteOf(layers, source.value, { ...draft, hosts });
}

/**
 * The hosts of an inventory whose other sections may be in another format.
 * @throws InventoryError with the faults of the hosts
 */
export function readHosts(layers: readonly InventoryLayer[], texts: Texts): Host[] {
  const { draft, faults } = examine(layers, texts);
  const ofHosts = faults.filter(({ path }) => /^(hosts|classes)\b/.test(path));
  if (ofHosts.length > 0) throw new InventoryError(ofHosts);
  return hostsOf(draft);
}

/** The result of validating an inventory. */
export interface Examination {
  readonly layers: readonly InventoryLayer[];
  readonly source: Source;
  /** Its valid parts. */
  readonly draft: Draft;
  /** In reading order. */
  readonly faults: readonly Fault[];
  /** What is accepted but probably does not work, in reading order. */
  readonly warnings: readonly Fault[];
}

/** @throws InventoryError when a text cannot be read at all */
export function examine(layers: readonly InventoryLayer[], texts: Texts): Examination {
  const { source: written, faults: unreadable, included, twin } = sourceOf(texts);
  const files = [...included, texts.inventory.file, ...(texts.overlay ? [texts.overlay.file] : [])];
  // A partly parsed file is missing values that were written, and faults about those would mislead.
  if (unreadable.length > 0) throw new InventoryError(inReadingOrder(unreadable, files));

  const { source, faults: ofValues } = expanded(layers, written, texts);
  const schema = inventorySchema(layers);
  const refused = schemaFindings(schema, source.value);
  const draft = draftOf(schema, source.value, refused);
  const cross = crossFindings(draft, {
    layers,
    isTwin: twin !== undefined,
    isOverlaid: (path) =>
      texts.overlay !== undefined &&
      source.positions.get(positionKey(path))?.file === texts.overlay.file,
    chartAt: texts.chartAt ?? (() => "chart"),
    written: [...source.positions].flatMap(([key, { written: text }]) =>
      text === undefined ? [] : [{ path: JSON.parse(key) as Path, text }],
    ),
  });
  const all = [...refused, ...cross, ...(twin ?? [])];
  const located = (findings: readonly Finding[]) =>
    inReadingOrder(
      findings.map((finding) => locate(source, finding)),
      files,
    );
  const faults = inReadingOrder(
    [...located(all.filter(({ warning }) => !warning)), ...ofValues],
    files,
  );
  const warnings = located(all.filter(({ warning }) => warning)).filter(
    ({ path }) => !faults.some((fault) => fault.path === path),
  );
  return { layers, source, draft, faults, warnings };
}

function expanded(layers: readonly InventoryLayer[], written: Source, texts: Texts): Parsed {
  let source = written;
  const faults = layers.flatMap(({ expand }) => {
    const result = expand?.(source, texts.textAt ?? (() => ""));
    source = result?.source ?? source;
    return result?.faults ?? [];
  });
  return { source, faults };
}

interface Merged extends Parsed {
  readonly included: readonly string[];
  /** What the twin changes or lacks. @default absent: the overlay is not a twin's */
  readonly twin?: readonly Finding[];
}

export const noIncludes: ReadIncluded = () => ({ obstacle: "does not exist" });

function sourceOf({ inventory, overlay, readIncluded = noIncludes }: Texts): Merged {
  const own = parseYaml(inventory, "`site`, `classes`, `hosts` and `mesh`");
  const base = withIncludes(own, readIncluded);
  const { included } = base;
  if (overlay === undefined) return base;
  const over = parseYaml(overlay, "one key");
  const faults = [...base.faults, ...over.faults];
  if (over.faults.length === 0 && !isMapping(over.source.value)) {
    const reason =
      "must be a mapping; write what differs just as in the inventory, for example under `hosts:`";
    faults.push({ file: overlay.file, line: 1, column: 1, path: "", reason });
  }
  if (faults.length > 0) return { source: base.source, faults, included };
  const twin = overlaidAsTwin(base.source, over.source);
  if (twin !== undefined) return { source: twin.source, faults, included, twin: twin.findings };
  return { source: overlaid(base.source, over.source), faults, included };
}
