import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { imagesOfStacks } from "../../artifacts/stated";
import { findProjectFiles } from "../../commands/backup/project";
import { editInventory } from "../../commands/edit-inventory";
import { writeVersions } from "../../commands/update/write-versions";
import { layers } from "../../components/layers";
import { declaredInventory } from "../../inventory/include/files";
import { loadSite } from "../../inventory/load";
import { valueAt } from "../../inventory/source";
import { difference } from "../support/graph";
import { type Document, recordingOf, stackDocument } from "../support/stacks";
import { VersionsProject } from "../support/versions-project";

const web = "web: { domain: home.internal, certificates: own }";

/**
 * @param own what the stack's own file has below `releases:`
 * @param files that it includes, by their names in stacks/
 */
function projectWith(own: string, files: Readonly<Record<string, string>>): VersionsProject {
  const include = Object.keys(files).map((name) => `stacks/${name}`);
  const project = new VersionsProject(`${own}\ninclude: [${include.join(", ")}]\n`);
  for (const [name, text] of Object.entries(files)) project.write(`stacks/${name}`, text);
  return project;
}

const filesOf = ({ folder }: VersionsProject) => ({
  project: folder,
  inventory: "stacks/home.yaml",
});
const siteOf = (project: VersionsProject) => loadSite(layers, filesOf(project));
const releasesOf = ({ folder }: VersionsProject) =>
  valueAt(declaredInventory(folder, "home"), ["releases"]);

const shared = `releases:
  wiki: { image: "wiki:1", ports: [80, 81], environment: { A: a, B: b } }
  git: { image: "git:1" }
`;

test("later files win and the own one over all, mappings merge, lists are replaced, and null removes", () => {
  const project = projectWith(
    " { wiki: { ports: [82], environment: { A: own, C: null } }, git: ~ }",
    {
      "first.yaml": shared,
      "second.yaml": "releases: { wiki: { image: wiki:2, environment: { A: second, C: c } } }",
    },
  );
  expect(releasesOf(project)).toEqual({
    wiki: { image: "wiki:2", ports: [82], environment: { A: "own", B: "b" } },
  });
});

test("a null in `values` reaches Helm", () => {
  const project = projectWith(" { wiki: { values: { a: null } } }", {
    "shared.yaml": "releases: { wiki: { chart: wiki, values: { a: 1, b: 2 } } }",
  });
  expect(releasesOf(project)).toEqual({ wiki: { chart: "wiki", values: { a: null, b: 2 } } });
});

test.each([
  ["an empty section", "", shared, /stacks\/home.yaml:\d+:1 releases: /],
  ["an empty entry", "\n  git:", shared, /stacks\/home.yaml:\d+:3 releases.git: /],
  [
    "a null that removes nothing",
    " { gti: null }",
    shared,
    /stacks\/home.yaml:\d+:\d+ releases.gti: /,
  ],
  [
    "a misspelt field",
    " {}",
    shared.replace("ports", "prots"),
    /stacks\/shared.yaml:2:28 releases.wiki.prots: .*ports/,
  ],
  ["wrong YAML", " {}", "releases: [", /stacks\/shared.yaml:1:/],
  ["a list", " {}", "- wiki", /stacks\/shared.yaml:1:1: must be a mapping/],
  [
    "a nested include",
    " {}",
    "include: [a.yaml]",
    /stacks\/shared.yaml:1:1 include: only a stack's own file/,
  ],
  [
    "another placeholder",
    " { git: { command: [$(site:name)] } }",
    shared,
    /\$\(site:name\) is unknown/,
  ],
])("%s is a fault of the file that has it", (_, own, text, fault) =>
  expect(() => siteOf(projectWith(own, { "shared.yaml": text }))).toThrow(fault),
);

test("a value that is overridden is no fault", () => {
  const project = projectWith(" { wiki: { environment: { A: a } } }", {
    "shared.yaml": "releases: { wiki: { image: wiki:1, environment: { A: 1.10 } } }",
  });
  expect(siteOf(project).releases).toHaveLength(1);
});

test("a file that is missing, or outside the project, is refused", () => {
  const project = projectWith(" {}", { "shared.yaml": shared });
  const path = join(project.folder, "stacks/shared.yaml");
  rmSync(path);
  expect(() => siteOf(project)).toThrow("include[0]: stacks/shared.yaml does not exist");
  symlinkSync(__filename, path);
  expect(() => siteOf(project)).toThrow("is a link that leaves the project");
  project.write("stacks/home.yaml", "include: [../shared.yaml]");
  expect(() => siteOf(project)).toThrow("must list paths relative to the project");
});

test("the domain is filled into containers, values and values files", () => {
  const project = projectWith(` {}\n${web}`, {
    "shared.yaml": `releases:
      wiki: { image: wiki:1, environment: { URL: "https://wiki.$(site:domain)" } }
      git: { chart: stacks, valuesFiles: [stacks/values.yaml], values: { a: [$(site:domain)] } }`,
  });
  project.write("stacks/Chart.yaml", "");
  project.write("stacks/values.yaml", "b: git.$(site:domain)");
  const [wiki, git] = siteOf(project).releases;
  expect(wiki!.programs![0]!.environment).toEqual({ URL: "https://wiki.home.internal" });
  expect(git!.values).toEqual({ a: ["home.internal"], b: "git.home.internal" });
});

const apps = `import type { Inventory, Stack } from "croft/inventory";
import { notes } from "./notes";

export default ({ name, config, domain }: Stack): Inventory => ({
  releases: { notes: notes(\`\${name} \${config.size} \${config.token} \${domain}\`), git: null },
});`;
const notes = `export const notes = (text: string) => ({ image: "notes:1", host: undefined, environment: { TEXT: text } });`;

test("a function gets the stack's name, its plain configuration and its domain, and is in the backup with its imports", () => {
  const project = projectWith(` {}\n${web}`, { "shared.yaml": shared, "apps.ts": apps });
  project.write("stacks/notes.ts", notes);
  project.write("Pulumi.home.yaml", "config: { croft:size: 3, croft:token: { secure: abc } }");
  expect(releasesOf(project)).toEqual({
    wiki: expect.anything() as unknown,
    notes: { image: "notes:1", environment: { TEXT: "home 3 undefined home.internal" } },
  });
  expect(imagesOfStacks(project.folder).map(({ repository }) => repository)).toContain(
    "docker.io/library/notes",
  );
  expect(findProjectFiles(project.folder, "home", siteOf(project)).paths).toEqual(
    expect.arrayContaining(["stacks/apps.ts", "stacks/notes.ts", "stacks/shared.yaml"]),
  );
});

test.each([
  ["export const a = 1;", "stacks/apps.ts:1:1: exports nothing"],
  ['\nexport default () => { throw new Error("no size"); };', /stacks\/apps.ts:2:\d+: no size/],
  ["\n\nexport default {", /stacks\/apps.ts:3:\d+: /],
  [
    'import { a } from "./absent"; export default a;',
    /stacks\/apps.ts.*Cannot find module '.\/absent'/,
  ],
  ["export default async () => ({});", "stacks/apps.ts:1:1: is not plain data"],
  [
    "export default { releases: { a: { image: new Date() } } };",
    "releases.a.image: is not plain data",
  ],
  [
    'export default { releases: { a: { imgae: "a:1" } } };',
    /stacks\/apps.ts:1:1 releases.a.imgae: .*image/,
  ],
  ['export default () => ({ web: { domain: "a.test" } });', "web.domain: is set by a function"],
])("the code %j is refused", (code, fault) =>
  expect(() => siteOf(projectWith(" {}", { "apps.ts": code }))).toThrow(fault),
);

test("an import from outside the project is refused", () => {
  const outside = mkdtempSync(join(tmpdir(), "croft-outside-"));
  onTestFinished(() => rmSync(outside, { recursive: true }));
  writeFileSync(join(outside, "notes.ts"), notes);
  const project = projectWith(" {}", { "apps.ts": apps.replace("./notes", `${outside}/notes`) });
  expect(() => siteOf(project)).toThrow(/imports .*notes.ts, which is outside the project/);
});

test("a new version goes into the stack's own file, which says what it overrides", () => {
  const project = projectWith(" {}", { "shared.yaml": shared });
  const said: string[] = [];
  const image = { repository: "docker.io/library/git", tag: "2" };
  const write = () =>
    writeVersions(filesOf(project), [{ release: "git", container: "git", image }], [], (line) =>
      said.push(line),
    );
  expect([write(), write()]).toEqual([["stacks/home.yaml"], []]);
  expect(said).toEqual(["stacks/home.yaml overrides releases.git.image of stacks/shared.yaml."]);
  expect(parse(project.read("stacks/home.yaml"))).toHaveProperty("releases", {
    git: { image: "git:2" },
  });
  expect(project.read("stacks/shared.yaml")).toBe(shared);
});

test("an edit of a mapping writes only what differs, and removes with null", () => {
  const project = projectWith(" {}", { "shared.yaml": shared });
  const environment = { B: "b", C: "c" };
  const path = ["releases", "wiki", "environment"];
  editInventory("home", [[path, environment]], { project: project.folder, say: () => undefined });
  expect(valueAt(parse(project.read("stacks/home.yaml")), path)).toEqual({ A: null, C: "c" });
  expect(releasesOf(project)).toHaveProperty("wiki.environment", environment);
});

test("the order of the releases, which moving one into a shared file changes, makes no difference", async () => {
  const release = (name: string, port: number) => ({
    image: `${name}:1`,
    ports: [port],
    page: { name, port },
    expose: { port },
    metrics: { port },
    secrets: { key: "generated" },
    environment: { KEY: "$(secret:key)" },
    volumes: { "/data": "1Gi", "/shared": { path: `/srv/home/${name}` } },
    networkPolicy: { from: ["third"] },
  });
  const third = { image: "third:1", schedule: "@daily" };
  const releases = Object.entries({
    first: release("first", 8001),
    second: release("second", 8002),
    third,
    fourth: third,
  });
  const resourcesOf = async (entries: typeof releases) => {
    const document: Document = {
      ...stackDocument("optiplex"),
      releases: Object.fromEntries(entries),
    };
    document["backups"] = { to: valueAt(document, ["backups", "to"]) };
    return (await recordingOf(document)).resources;
  };
  const { changed } = difference(
    await resourcesOf(releases),
    await resourcesOf(releases.toReversed()),
  );
  expect(changed).toEqual({});
});
