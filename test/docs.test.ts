import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { parseMachine } from "../commands/init/arguments";
import { siteFiles } from "../commands/init/files";
import { layers } from "../components/layers";
import { uncoveredWarnings } from "../components/data/recovery/coverage";
import { parseYaml } from "../inventory/parse";
import { examine, isMissingHostKey, siteWithoutHostKeys } from "../inventory/read";
import { siteOf, stackDocument } from "./support/stacks";

const pages = [
  "README.md",
  "CHANGELOG.md",
  "CONTRIBUTING.md",
  "SECURITY.md",
  ...readdirSync("docs", { recursive: true, encoding: "utf8" }).flatMap((name) =>
    name.endsWith(".md") ? [`docs/${name}`] : [],
  ),
];
const textOf = (page: string) => readFileSync(page, "utf8");
const proseOf = (page: string) => textOf(page).replace(/^ *```[^]*?^ *```/gm, "");

/** As GitHub derives them from the headings. */
const anchorsOf = (page: string) =>
  [...proseOf(page).matchAll(/^#+ (.*)/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\w -]/g, "")
      .replaceAll(" ", "-"),
  );

const exists = (page: string, anchor?: string) =>
  existsSync(page) && (anchor === undefined || anchorsOf(page).includes(anchor));

test("every link leads to a file and a heading that exist", () => {
  const broken = pages.flatMap((page) =>
    [...proseOf(page).matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g)]
      .filter(([, file, anchor]) => !exists(file ? join(dirname(page), file) : page, anchor))
      .map(([link]) => `${page}: ${link}`),
  );
  expect(broken).toEqual([]);
});

const linesWith = (pattern: string) =>
  execFileSync("git", ["grep", "-E", pattern, "--", ":!test", ":!*.md"], { encoding: "utf8" })
    .trimEnd()
    .split("\n");

test("so does every page that a message, a comment or an example names", () => {
  const links = linesWith("docs/")
    // These cite the docs of another project.
    .filter((line) => !/(containerd|BuildKit's)[ \d.]* docs\//.test(line))
    .flatMap((line) => [
      ...line.matchAll(/(?:(?<![\w/])|croft\/)(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g),
    ]);
  expect(links.length).toBeGreaterThan(50);
  const broken = links.filter(([, page, anchor]) => !exists(page!, anchor));
  expect(broken.map(({ input }) => input)).toEqual([]);
});

test("a message names a page's section by its anchor, and the changelog's by its heading", () => {
  const quoting = linesWith('" in (Croft..?s )?[A-Za-z/-]+\\.md|\\.md [a-z ]+ "[A-Z]');
  const headings = quoting.map((line) => /"([^"]+)" in \S* ?CHANGELOG/.exec(line)?.[1] ?? line);
  expect(headings.filter((heading) => !textOf("CHANGELOG.md").includes(`# ${heading}\n`))).toEqual(
    [],
  );
});

test("every command and option is in the CLI reference, which is generated from the code", () => {
  const sections = textOf("docs/reference/cli.md").split(/^### croft /m);
  const unknown = pages.flatMap((page) =>
    [...textOf(page).matchAll(/npx croft ([a-z]+)([^`\n#|&]*)/g)]
      .filter(([, command, rest]) => {
        const heading = command === "rehearse" ? "lab" : command;
        const usage = sections.find((section) => section.startsWith(`${heading}\n`));
        const options = rest!.split(" -- ")[0]!.match(/--[a-z-]+/g) ?? [];
        return !usage || options.some((option) => option !== "--help" && !usage.includes(option));
      })
      .map(([line]) => `${page}: ${line}`),
  );
  expect(unknown).toEqual([]);
});

const inventoriesIn = (page: string) =>
  [...textOf(page).matchAll(/^```yaml\n([^]*?)^```/gm)]
    .map(([, text]) => text!)
    .filter((text) => !text.startsWith("# .github/"));

/** Guides that begin with the site of another one, and not with the README's. */
const continued: Readonly<Record<string, string>> = {
  "docs/guides/s3-and-virtual-disks.md": "docs/guides/ceph.md",
};

// Each is merged over the README's site and the examples before it, as a reader would add it.
test.each(pages.filter((page) => inventoriesIn(page).length > 0))(
  "the inventories in %s are valid",
  (page) => {
    const before = ["README.md", continued[page] ?? []].flat().flatMap(inventoriesIn);
    const examples = [...before, ...inventoriesIn(page)];
    for (let count = before.length + 1; count <= examples.length; count++) {
      const files = examples.slice(0, count).map((text) => text.replace(/^include:.*/, "{}"));
      const { faults } = examine(layers, {
        inventory: { file: page, text: `include: [${files.map((_, n) => `${n}.yaml`).join()}]` },
        readIncluded: (file) => parseYaml({ file, text: files[parseInt(file)]! }, "one key"),
      });
      expect(faults.filter((fault) => !isMissingHostKey(fault))).toEqual([]);
    }
  },
);

test("the README's example is the site that `init` writes, and `check` has no warning for it", () => {
  const examined = (text: string) => examine(layers, { inventory: { file: "home.yaml", text } });
  const example = examined(/^```yaml\n([^]*?)^```/m.exec(textOf("README.md"))![1]!);
  const site = siteWithoutHostKeys(example);
  expect([...example.warnings, ...uncoveredWarnings(site)]).toEqual([]);
  const machines = ["nuc=me@192.168.1.11", "nas=me@192.168.1.12"].map(parseMachine);
  const written = siteFiles("home", machines, "", { to: "nas:/srv/backups" })["stacks/home.yaml"]!;
  const [, release] = /^```yaml\n([^]*?)^```/m.exec(textOf("docs/start/first-site.md"))!;
  expect(site).toEqual(siteWithoutHostKeys(examined(written + release)));
});

test.each(["pi", "optiplex", "trio", "towers", "maas"])(
  "the example %s logs in as an ordinary user, since installers lock root",
  (name) => expect(siteOf(stackDocument(name)).hosts.map(({ user }) => user)).not.toContain("root"),
);
