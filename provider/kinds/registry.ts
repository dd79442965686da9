import { existsSync, readdirSync } from "node:fs";
import { basename, extname, join, relative, resolve } from "node:path";
import type { Kind } from "../kind";
import { requiringAnswers } from "../silence";

/** A kind of any inputs: the server handles all of them alike. */
export type AnyKind = Kind<Record<string, unknown>>;

/** This folder, with the kinds that serve several layers, and the folder `kinds` of each layer. */
function kindFolders(): string[] {
  const foldersIn = (parent: string) =>
    readdirSync(parent, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => join(parent, name));
  const top = foldersIn(resolve(__dirname, "../../components"));
  // Folders such as addons/ hold layers.
  const own = [...top, ...top.flatMap(foldersIn)].map((layer) => join(layer, "kinds"));
  return [__dirname, ...own.filter((folder) => existsSync(folder))];
}

/** "kind.ts", or "kind.js" in a build. */
const file = `kind${extname(__filename)}`;

/** Folders with a module `kind`. Adding a kind therefore touches only its own folder. */
export function findKinds(): string[] {
  return kindFolders().flatMap((folder) =>
    readdirSync(folder)
      .map((name) => join(folder, name))
      .filter((kind) => existsSync(join(kind, file))),
  );
}

/**
 * Every kind by its type token. No read of theirs returns anything if a host could not be asked.
 */
export async function loadKinds(): Promise<ReadonlyMap<string, AnyKind>> {
  const kinds = new Map<string, AnyKind>();
  for (const folder of findKinds()) {
    const layer = relative(resolve(__dirname, "../.."), resolve(folder, "../.."));
    // The bundle has every module that fits this pattern.
    const { kind } = (await import(
      /* @vite-ignore */ `../../${layer}/kinds/${basename(folder)}/kind.js`
    )) as { kind?: AnyKind };
    if (kind === undefined) throw new Error(`${folder}/kind exports no "kind"`);
    if (kinds.has(kind.type)) throw new Error(`${folder}: ${kind.type} is defined twice`);
    kinds.set(kind.type, {
      ...kind,
      read: (hosts, declared) => requiringAnswers(hosts, (reader) => kind.read(reader, declared)),
    });
  }
  return kinds;
}
