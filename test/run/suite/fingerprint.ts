/** A file's result stays valid until the product, the lab or that test changes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sha256OfTexts } from "../../../lab/toolchain/hash";
import type { SuiteFile } from "./files";
import { filesOf } from "./git";

/** All else is the product or the lab, so that a new folder counts without an entry here. */
const neither = /^(test\/|docs\/|bench\/|\.|[A-Z]+(\.md)?$|eslint\.config\.mjs$)/;

/** What the tests on labs share. */
const testSupport = /^test\/(lab\/|kernel\/)?support\//;

/** Whether any file of the suite may depend on this path. */
export const isShared = (path: string): boolean => !neither.test(path) || testSupport.test(path);

/** The pages that tests execute, which count for the files that run them. */
const executedPages: Readonly<Record<string, string>> = {
  "lab/9-first-site": "docs/first-site.md",
  "lab/9-growth": "docs/growing.md",
  "lab/9-debian-upgrade": "docs/upgrading.md",
  "lab/5-compose-migration": "docs/migrating-from-compose.md",
  "lab/9-recovery": "docs/recovery.md",
  "lab/5-library-and-jobs": "docs/library.md",
};

/** The paths that belong to one file of the suite alone. */
export const ownPaths = ({ name }: SuiteFile): string[] =>
  [`test/${name}.test.ts`, executedPages[name] ?? []].flat();

/** For each file, a hash of all that its result depends on, with uncommitted changes. */
export function fingerprintsOf(
  checkout: string,
  files: readonly SuiteFile[],
): Record<string, string> {
  const hashOf = (paths: readonly string[]) =>
    sha256OfTexts(...paths.flatMap((path) => [path, readFileSync(join(checkout, path), "latin1")]));
  const shared = hashOf(filesOf(checkout).filter(isShared));
  return Object.fromEntries(
    files.map((file) => [file.name, sha256OfTexts(shared, hashOf(ownPaths(file))).slice(0, 16)]),
  );
}
