/** A file's result stays valid until the product, the lab or that test changes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sha256OfTexts } from "#lab/toolchain/hash";
import { withHelpers } from "../helpers";
import { pathOf, type SuiteFile } from "./files";
import { filesOf } from "./git";

/** All else is the product or the lab, so that a new folder counts without an entry here. */
const neither = /^(test\/|docs\/|bench\/|\.|[A-Z]+(\.md)?$|eslint\.config\.mjs$)/;

/** What the tests on labs share. */
const testSupport = /^test\/(lab\/|kernel\/)?support\//;

/** Whether any file of the suite may depend on this path. */
export const isShared = (path: string): boolean => !neither.test(path) || testSupport.test(path);

/** The pages that tests execute, which count for the files that run them. */
const executedPages: Readonly<Record<string, readonly string[]>> = {
  "lab/setup/first-site": ["start/first-site", "guides/rehearsing"],
  "lab/setup/growth": ["guides/growing", "guides/ceph"],
  "lab/setup/shared-stacks": ["guides/stacks"],
  "lab/upgrades/debian-upgrade": ["guides/upgrading"],
  "lab/applications/compose-migration": ["start/migrating-from-compose"],
  "lab/recovery/recovery": ["recovery/lost-workstation", "recovery/dead-machine"],
  "lab/applications/library-and-jobs": ["guides/typescript", "guides/hosts"],
  "lab/web/ways-in": ["guides/remote-access"],
};

/**
 * Tells the paths that a file depends on besides the shared ones: itself, its pages and its
 * helpers. A helper in a folder named `support` stands for all of that folder, since scripts are
 * beside it.
 */
export function ownPathsOf(checkout: string, file: SuiteFile): (path: string) => boolean {
  const helpers = withHelpers(pathOf(file), checkout).filter((path) => !isShared(path));
  const folders = helpers.flatMap((path) => /^.*\/support\//.exec(path) ?? []);
  const pages = (executedPages[file.name] ?? []).map((page) => `docs/${page}.md`);
  return (path) =>
    helpers.includes(path) ||
    pages.includes(path) ||
    folders.some((folder) => path.startsWith(folder));
}

/** For each file, a hash of all that its result depends on, with uncommitted changes. */
export function fingerprintsOf(
  checkout: string,
  files: readonly SuiteFile[],
  originalPlugin = false,
): Record<string, string> {
  const all = filesOf(checkout);
  const hashOf = (counts: (path: string) => boolean) =>
    sha256OfTexts(
      ...all.filter(counts).flatMap((path) => [path, readFileSync(join(checkout, path), "latin1")]),
    );
  const shared = hashOf(isShared) + (originalPlugin ? " original plugin" : "");
  return Object.fromEntries(
    files.map((file) => [
      file.name,
      sha256OfTexts(shared, hashOf(ownPathsOf(checkout, file))).slice(0, 16),
    ]),
  );
}
