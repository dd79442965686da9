/** What a change of the checkout does to results and to `--changed`, in a repository of the test's own. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { needs } from "../../support/prerequisites";
import { changedPaths, filesByFolder, filesConcerned } from "./changed";
import { filesMatching, namesIn, suiteFiles } from "./files";
import { fingerprintsOf, isShared, ownPaths } from "./fingerprint";
import { git } from "./git";

needs("git");

const files = filesMatching(suiteFiles, ["5-dns", "9-first-site"]);
const both = ["lab/5-dns", "lab/9-first-site"];

let checkout: string;
function write(path: string, text: string): void {
  mkdirSync(dirname(join(checkout, path)), { recursive: true });
  writeFileSync(join(checkout, path), text);
}
function commit(): void {
  git(checkout, "add", "--all");
  git(checkout, "-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "-m", "x");
}
beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), "croft-changes-"));
  git(checkout, "init");
  for (const path of [...files.flatMap(ownPaths), "components/dns/plan.ts"]) write(path, "first");
  commit();
});
afterEach(() => rmSync(checkout, { recursive: true }));

test.each([
  ["README.md", []],
  ["docs/backups.md", []],
  [".ci/run", []],
  ["test/components/dns/dns.test.ts", []],
  ["test/lab/5-web.test.ts", []],
  ["test/lab/5-dns.test.ts", ["lab/5-dns"]],
  ["docs/first-site.md", ["lab/9-first-site"]],
  ["components/dns/plan.ts", both],
  ["lab/twin/image/init.sh", both],
  ["package-lock.json", both],
  ["Pulumi.yaml", both],
  ["test/lab/support/site.ts", both],
  ["a-new-folder/file.ts", both],
])("an edit of %s ends the results of %j, and its commit no others", (path, ended) => {
  const before = fingerprintsOf(checkout, files);
  write(path, "second");
  const after = fingerprintsOf(checkout, files);
  expect(Object.keys(after).filter((name) => after[name] !== before[name])).toEqual(ended);
  commit();
  expect(fingerprintsOf(checkout, files)).toEqual(after);
});

test("--changed sees new, edited and moved files, and commits since another", () => {
  const concerned = (since?: string) =>
    filesConcerned(suiteFiles, changedPaths(checkout, since)).map(({ name }) => name);
  write("docs/backups.md", "new");
  expect(concerned()).toEqual([]);
  write("components/ups/live/new.ts", "new");
  git(checkout, "mv", "components/dns/plan.ts", "docs/plan.ts");
  expect(concerned()).toEqual(["lab/5-dns", "lab/7-ups"]);
  commit();
  write("docs/first-site.md", "second");
  expect(concerned()).toEqual(["lab/9-first-site"]);
  expect(concerned("HEAD~1")).toEqual(["lab/5-dns", "lab/9-first-site", "lab/7-ups"]);
  expect(() => concerned("nowhere")).toThrow("nowhere");
});

test("the table of folders has every folder of the product, and every file of the suite", () => {
  const foldersIn = (parent: string) =>
    readdirSync(parent, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => join(parent, name));
  const tracked = new Set(git(".", "ls-tree", "-d", "--name-only", "HEAD").split("\n"));
  const folders = [
    ...foldersIn(".").filter((folder) => tracked.has(folder) && isShared(`${folder}/`)),
    ...["commands", "components"].flatMap(foldersIn),
  ];
  expect(folders.filter((folder) => !(folder in filesByFolder))).toEqual([]);
  expect([...new Set(Object.values(filesByFolder).flatMap(namesIn))].sort()).toEqual(
    suiteFiles.map(({ name }) => name).sort(),
  );
});
