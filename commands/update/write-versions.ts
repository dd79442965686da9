import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { type LockRow, parseLock, renderLock, rowKey } from "../../artifacts/lock";
import { without } from "../../components/kubernetes/live/api/fields";
import { layers } from "../../components/layers";
import { claimName } from "../../components/releases/containers/containers";
import type { Layout } from "../../components/releases/upgrade/postgres/layout";
import { type Edit, rewrite, withValues } from "../../inventory/edit";
import { type Path, pathText } from "../../inventory/fault";
import { type ImageReference, parseImage } from "../../inventory/image-reference";
import { withIncludes } from "../../inventory/include/resolve";
import { isMapping } from "../../inventory/is-mapping";
import { type SiteFiles, textsOf } from "../../inventory/load";
import { inventoryData, parseYaml } from "../../inventory/parse";
import { projectFolder } from "../../inventory/project";
import type { PublishedChart } from "../../inventory/published-chart";
import { examine, noIncludes, siteWithoutHostKeys } from "../../inventory/read";
import { type SourceText, valueAt } from "../../inventory/source";
import { editedInventory } from "../edit-inventory";

/** Where a container of PostgreSQL is to find its data. */
export interface NewLayout {
  readonly release: string;
  readonly container: string;
  readonly layout: Layout;
}

/** What a release is to run. */
export type NewVersion =
  | {
      readonly release: string;
      /** Its name in `programs`; for a release with a single `image`, the release's name. */
      readonly container: string;
      /**
       * With `sha256`, the digest is written into the inventory too, where it concerns no other
       * user of the tag. The tag of a built image becomes the `pin`.
       */
      readonly image: ImageReference;
    }
  | NewLayout
  | { readonly release: string; readonly chart: PublishedChart };

/**
 * Writes versions into the stack's own file, or into the overlay for a value that comes from there,
 * and rows into the site's lock file. Comments and formatting stay. It asks no registry, and does
 * not touch the charts' files.
 *
 * Nothing is written unless all of it can be. Each file is replaced atomically, and the lock file
 * comes first and keeps the rows of the previous versions. So an interruption leaves a valid site,
 * and the same call completes the change.
 *
 * @param rows replace all rows with the same name and version, for every release and stack that
 * shares the lock file
 * @param say gets a sentence for each value of an included file that is overridden
 * @returns the files that changed, as the user names them
 * @throws Error if the inventory lacks such a container or chart, or it or the lock file has faults
 */
export function writeVersions(
  files: SiteFiles,
  versions: readonly NewVersion[],
  rows: readonly LockRow[],
  say: (line: string) => void = () => undefined,
): string[] {
  const project = files.project ?? projectFolder(process.cwd());
  const texts = textsOf(files);
  const { inventory, overlay, readIncluded = noIncludes } = texts;
  const own = {
    ...inventory,
    data: withIncludes(parseYaml(inventory, "one key"), readIncluded).source.value,
  };
  const over = overlay && { ...overlay, data: inventoryData(overlay.text, overlay.file) };
  const changes = versions.flatMap((version) => changesOf(over ? [own, over] : [own], version));
  const editsIn = (layer: Layer) =>
    changes.filter(({ holder }) => holder === layer).map(({ edit }) => edit);
  const { text, overrides } = editedInventory(texts, editsIn(own));
  const after = {
    inventory: { ...inventory, text },
    ...(over && { overlay: { file: over.file, text: withValues(over.text, ...editsIn(over)) } }),
  };
  const { lock } = siteWithoutHostKeys(examine(layers, { ...after, readIncluded })).artifacts;
  const isLockChanged = rows.length > 0 && writeRows(project, lock, rows);
  const changed = [
    ...(text === inventory.text ? [] : [after.inventory]),
    ...(after.overlay && after.overlay.text !== overlay?.text ? [after.overlay] : []),
  ];
  for (const edited of changed) rewrite(resolve(project, edited.file), () => edited.text);
  for (const line of overrides) say(line);
  return [...changed.map(({ file }) => file), ...(isLockChanged ? [lock] : [])];
}

/** The stack's own file, whose data are with those of its includes, or the overlay. */
interface Layer extends SourceText {
  readonly data: unknown;
}

/** An edit, and the text that it belongs in. */
interface Change {
  readonly holder: Layer;
  readonly edit: Edit;
}

function changesOf(texts: readonly Layer[], version: NewVersion): Change[] {
  const release = ["releases", version.release];
  if ("chart" in version)
    return [
      changeAt(texts, [...release, "chart"], () => version.chart.url),
      changeAt(texts, [...release, "version"], () => version.chart.version),
    ];
  const isSingle =
    version.container === version.release &&
    ["image", "build"].some((field) => holderOf(texts, [...release, field]));
  const container = [...release, ...(isSingle ? [] : ["programs", version.container])];
  if ("layout" in version) return layoutChanges(texts, container, version);
  const pinned = (build: unknown) => ({
    ...(isMapping(build) ? build : { context: build }),
    pin: version.image.tag,
  });
  return holderOf(texts, [...container, "build"])
    ? [changeAt(texts, [...container, "build"], pinned)]
    : [changeAt(texts, [...container, "image"], (old) => spelled(version.image, String(old)))];
}

/** The volume keeps its name, whose default follows from the mount path. */
function layoutChanges(
  texts: readonly Layer[],
  at: Path,
  { container, layout: { from, to, pgdata } }: NewLayout,
): Change[] {
  const holder = holderOf(texts, [...at, "volumes", from])!;
  const mappingAt = (field: string) =>
    (valueIn(holder, [...at, field]) ?? {}) as Record<string, unknown>;
  const moved = (written: unknown) => {
    const { name = claimName(container, from), ...rest } = isMapping(written)
      ? written
      : ({ size: written } as Record<string, unknown>);
    if (!("path" in rest) && name !== claimName(container, to)) return { ...rest, name };
    return Object.keys(rest).join() === "size" ? rest["size"] : rest;
  };
  const volumes = Object.entries(mappingAt("volumes")).map(([path, volume]) =>
    path === from ? [to, moved(volume)] : [path, volume],
  );
  const environment = mappingAt("environment");
  const edits: Edit[] = from === to ? [] : [[[...at, "volumes"], Object.fromEntries(volumes)]];
  if (environment["PGDATA"] !== pgdata)
    edits.push([
      [...at, "environment"],
      { ...without(environment, "PGDATA"), ...(pgdata && { PGDATA: pgdata }) },
    ]);
  return edits.map((edit) => ({ holder, edit }));
}

const valueIn = ({ data }: Layer, path: Path) => valueAt(data, path);

/** The text whose value counts: an overlay comes last, and replaces the inventory's. */
function holderOf(texts: readonly Layer[], path: Path): Layer | undefined {
  return texts.findLast((layer) => valueIn(layer, path) !== undefined);
}

function changeAt(texts: readonly Layer[], path: Path, change: (old: unknown) => unknown): Change {
  const holder = holderOf(texts, path);
  if (holder === undefined)
    throw new Error(
      `${texts[0]!.file} has no ${pathText(path)}; write there: ${String(change(""))}`,
    );
  return { holder, edit: [path, change(valueIn(holder, path))] };
}

/** Keeps a short name such as "mariadb". */
function spelled({ repository, tag, sha256 }: ImageReference, old: string): string {
  const isSame = parseImage(old)?.repository === repository;
  const name = isSame ? old.replace(/@.*/, "").replace(/:[^:]*$/, "") : repository;
  return `${name}:${tag}${sha256 === undefined ? "" : `@sha256:${sha256}`}`;
}

/** The rows of a lock file after `writeVersions`. */
export function withRows(known: readonly LockRow[], rows: readonly LockRow[]): LockRow[] {
  const isReplaced = (row: LockRow) =>
    rows.some(({ name, version }) => name === row.name && version === row.version);
  // Two containers may have the same image.
  const unique = new Map(rows.map((row) => [rowKey(row), row]));
  return [...known.filter((row) => !isReplaced(row)), ...unique.values()];
}

/** @returns whether the file changed */
function writeRows(project: string, lock: string, rows: readonly LockRow[]): boolean {
  const file = resolve(project, lock);
  const old = existsSync(file) ? readFileSync(file, "utf8") : undefined;
  const { rows: known, faults } = parseLock(old ?? renderLock([]));
  if (faults.length > 0)
    throw new Error(faults.map(({ path, reason }) => `${lock} ${path}: ${reason}`).join("\n"));
  const text = renderLock(withRows(known, rows));
  if (text === renderLock(known)) return false;
  if (old === undefined) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(`${file}.new`, text);
    renameSync(`${file}.new`, file);
  } else rewrite(file, () => text);
  return true;
}
