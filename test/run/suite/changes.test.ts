/**
 * What a change of the checkout does to results and to `--changed`, in a repository of the test's
 * own.
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { needs } from "../../support/prerequisites";
import { changedPaths, committedFiles, filesByFolder, filesConcerned } from "./changed";
import { filesMatching, namesIn, pathOf, suiteFiles } from "./files";
import { fingerprintsOf, isShared } from "./fingerprint";
import { git } from "./git";
import { slowIntegrationTests } from "./slow-integration";

needs("git");

const files = filesMatching(suiteFiles, ["network/dns", "setup/first-site"]);
const both = ["lab/network/dns", "lab/setup/first-site"];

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
  for (const path of [
    ...suiteFiles.map(pathOf),
    "components/addons/dns/plan.ts",
    "test/lab/network/support/zone.ts",
  ])
    write(path, "first");
  write("test/lab/network/dns.test.ts", 'import { zone } from "./support/zone";');
  commit();
});
afterEach(() => rmSync(checkout, { recursive: true }));

test.each([
  ["README.md", []],
  ["docs/guides/backups.md", []],
  [".ci/run", []],
  ["test/components/addons/dns/dns.test.ts", []],
  ["test/lab/web/web.test.ts", []],
  ["test/lab/network/dns.test.ts", ["lab/network/dns"]],
  ["test/lab/network/support/zone.sh", ["lab/network/dns"]],
  ["test/last-passes.json", []],
  ["docs/start/first-site.md", ["lab/setup/first-site"]],
  ["components/addons/dns/plan.ts", both],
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
  const committed = () => committedFiles(checkout, files).map(({ name }) => name);
  expect(committed()).toEqual(both.filter((name) => !(ended as string[]).includes(name)));
  commit();
  expect(fingerprintsOf(checkout, files)).toEqual(after);
  expect(committed()).toEqual(both);
});

test("a result on the stand-in does not count for the original plugin", () =>
  expect(fingerprintsOf(checkout, files, true)["lab/network/dns"]).not.toBe(
    fingerprintsOf(checkout, files)["lab/network/dns"],
  ));

test("--changed selects a slow integration test by its folders", () => {
  const concerned = (path: string) =>
    filesConcerned(checkout, suiteFiles, [path]).map(({ name }) => name);
  expect(concerned("components/data/recovery/rsync.ts")).toContain(
    "components/data/lifecycle/restore-faults",
  );
  expect(concerned("components/addons/dns/plan.ts")).toEqual(["lab/network/dns"]);
  expect(
    Object.values(slowIntegrationTests)
      .flat()
      .filter((folder) => !existsSync(folder)),
  ).toEqual([]);
});

test("--changed sees new, edited and moved files, and commits since another", () => {
  const concerned = (since?: string) =>
    filesConcerned(checkout, suiteFiles, changedPaths(checkout, since)).map(({ name }) => name);
  write("docs/guides/backups.md", "new");
  expect(concerned()).toEqual([]);
  write("components/addons/ups/live/new.ts", "new");
  git(checkout, "mv", "components/addons/dns/plan.ts", "docs/plan.ts");
  expect(concerned()).toEqual(["lab/network/dns", "lab/operation/ups"]);
  commit();
  write("docs/start/first-site.md", "second");
  expect(concerned()).toEqual(["lab/setup/first-site"]);
  expect(concerned("HEAD~1")).toEqual([
    "lab/network/dns",
    "lab/setup/first-site",
    "lab/operation/ups",
  ]);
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
    ...["commands", "components"]
      .flatMap(foldersIn)
      .flatMap((folder) =>
        /^components\/(data|addons|site)$/.test(folder) ? foldersIn(folder) : folder,
      ),
  ];
  expect(folders.filter((folder) => !(folder in filesByFolder))).toEqual([]);
  expect([...new Set(Object.values(filesByFolder).flatMap(namesIn))].sort()).toEqual(
    suiteFiles.flatMap(({ name, needs }) => (needs === "tools" ? [] : name)).sort(),
  );
});
