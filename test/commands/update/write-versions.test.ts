import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type NewVersion, writeVersions } from "#commands/update/write-versions";
import { imageRow, VersionsProject } from "../../support/versions-project";

const repository = "docker.io/library/mariadb";
const db: NewVersion = { release: "db", container: "db", image: { repository, tag: "11.8" } };
const row = imageRow(repository, "11.8", "1".repeat(64));
const filesOf = ({ folder }: VersionsProject) => ({
  project: folder,
  inventory: "stacks/home.yaml",
});

test.each([
  "\n  db:\n    image: mariadb:TAG # not mariadb:11.4\n",
  '\r\n  db:\r\n    image: "docker.io/library/mariadb:TAG"\r\n',
  "\n  db: {image: 'mariadb:TAG'}",
  "\n  db:\n    image: >- # not mariadb:11.4\n      mariadb:TAG\n    memory: 1Gi\n",
  "\n  db:\n    programs:\n      db: { image: mariadb:TAG }\n      copy: { image: mariadb:11.4 }\n",
])("only the tag changes in %j", (text) => {
  const project = new VersionsProject(text.replace("TAG", "11.4"));
  expect(writeVersions(filesOf(project), [db], [row])).toEqual([
    "stacks/home.yaml",
    "artifacts/lock.yaml",
  ]);
  expect([project.releases, project.rows]).toEqual([text.replace("TAG", "11.8"), [row]]);
  expect(writeVersions(filesOf(project), [db], [row])).toEqual([]);
});

test("a file that begins with a byte order mark keeps it", () => {
  const project = new VersionsProject("\n  db: { image: mariadb:11.4 }\n");
  const text = `\ufeff${project.read("stacks/home.yaml")}`;
  project.write("stacks/home.yaml", text);
  writeVersions(filesOf(project), [db], []);
  expect(project.read("stacks/home.yaml")).toBe(text.replace("mariadb:11.4", "mariadb:11.8"));
});

test("a value from the overlay is written there, and rows go into the overlay's lock file", () => {
  const releases = "\n  db: { image: mariadb:11.4 }\n";
  const project = new VersionsProject(releases);
  const overlay =
    "artifacts: { lock: other/lock.yaml }\nreleases: { db: { image: mariadb:11.5 } }\n";
  project.write("overlay.yaml", overlay);
  expect(writeVersions({ ...filesOf(project), overlay: "overlay.yaml" }, [db], [row])).toEqual([
    "overlay.yaml",
    "other/lock.yaml",
  ]);
  expect(project.read("overlay.yaml")).toBe(overlay.replace("11.5", "11.8"));
  expect(project.read("other/lock.yaml")).toContain(row.sha256);
  expect([project.releases, project.rows]).toEqual([releases, []]);
});

// Broken by: replacing by architecture, which would leave the old digest for arm64.
test("rows replace all those of their version", () => {
  const stale = imageRow(repository, "11.8", "2".repeat(64));
  const project = new VersionsProject("\n  db: { image: mariadb:11.8 }\n", [
    stale,
    { ...stale, architecture: "arm64" },
  ]);
  writeVersions(filesOf(project), [], [row]);
  expect(project.rows).toEqual([row]);
});

test("another repository replaces the short name", () => {
  const project = new VersionsProject("\n  db: { image: mysql:8.4 }\n");
  writeVersions(filesOf(project), [db], [row]);
  expect(project.releases).toBe(`\n  db: { image: ${repository}:11.8 }\n`);
});

test.each([
  [
    "\n  other: { image: mariadb:11.4 }\n",
    `stacks/home.yaml has no releases.db.programs.db.image; write there: ${repository}:11.8`,
  ],
  [
    "\n  db:\n    ? image # at: one\n    : mariadb:11.4\n",
    "releases.db.image cannot be edited safely; write there by hand: mariadb:11.8",
  ],
])("nothing is written if the image cannot be: %j", (releases, message) => {
  const project = new VersionsProject(releases);
  const { files } = project;
  expect(() => writeVersions(filesOf(project), [db], [row])).toThrow(message);
  expect(project.files).toEqual(files);
});

// Broken by: writing the inventory first, which would then name an image without a digest.
test("the inventory stays if the lock file cannot be written, and the same call continues", () => {
  const project = new VersionsProject("\n  db: { image: mariadb:11.4 }\n");
  project.write("artifacts/lock.yaml", "artifacts: 7\n");
  expect(() => writeVersions(filesOf(project), [db], [row])).toThrow(
    "artifacts/lock.yaml lock.artifacts: must be a list",
  );
  expect(project.releases).toBe("\n  db: { image: mariadb:11.4 }\n");
  rmSync(join(project.folder, "artifacts/lock.yaml"));
  writeVersions(filesOf(project), [db], [row]);
  expect([project.releases, project.rows]).toEqual(["\n  db: { image: mariadb:11.8 }\n", [row]]);
});

test.each([
  ["build: ../toy # mine", "build: { context: ../toy, pin: PIN } # mine"],
  ["build: { context: . }", "build: { context: ., pin: PIN }"],
  [
    "build:\n      # mine\n      context: .",
    "build:\n      # mine\n      context: .\n      pin: PIN",
  ],
  ["build: { context: ., pin: src-aaaaaaaaaaaa }", "build: { context: ., pin: PIN }"],
  ["programs: { toy: { build: . } }", "programs: { toy: { build: { context: ., pin: PIN } } }"],
])("a built image becomes the pin of %j", (before, after) => {
  const image = { repository: "builds.croft.internal/toy/toy", tag: "src-0123456789ab" };
  const project = new VersionsProject(`\n  toy:\n    ${before}\n`);
  writeVersions(filesOf(project), [{ release: "toy", container: "toy", image }], []);
  expect(project.releases).toBe(`\n  toy:\n    ${after.replace("PIN", image.tag)}\n`);
});
