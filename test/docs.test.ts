import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { parseMachine } from "../commands/init/arguments";
import { siteFiles } from "../commands/init/files";
import { layers } from "../components/layers";
import { uncoveredWarnings } from "../components/data/recovery/coverage";
import { examine, siteWithoutHostKeys } from "../inventory/read";
import { siteOf, stackDocument } from "./support/stacks";

const pages = [
  "README.md",
  "CONTRIBUTING.md",
  ...readdirSync("docs").flatMap((name) => (name.endsWith(".md") ? [`docs/${name}`] : [])),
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

test("so does every page that a message, a comment or an example names", () => {
  const grep = ["grep", "-E", "docs/[a-z-]+\\.md", "--", ":!test", ":!*.md"];
  const broken = execFileSync("git", grep, { encoding: "utf8" })
    .split("\n")
    // These cite the docs of another project.
    .filter((line) => !/(containerd|BuildKit's)[ \d.]* docs\//.test(line))
    .filter((line) =>
      [...line.matchAll(/(?<![\w/])(docs\/[a-z-]+\.md)(?:#([\w-]+))?/g)].some(
        ([, page, anchor]) => !exists(page!, anchor),
      ),
    );
  expect(broken).toEqual([]);
});

test("every command and option is in the CLI reference, which is generated from the code", () => {
  const sections = textOf("docs/cli.md").split(/^### croft /m);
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

test("the README's example is the site that `init` writes, and `check` has no warning for it", () => {
  const examined = (text: string) => examine(layers, { inventory: { file: "home.yaml", text } });
  const example = examined(/^```yaml\n([^]*?)^```/m.exec(textOf("README.md"))![1]!);
  const site = siteWithoutHostKeys(example);
  expect([...example.warnings, ...uncoveredWarnings(site)]).toEqual([]);
  const machines = ["nuc=me@192.168.1.11", "nas=me@192.168.1.12"].map(parseMachine);
  const written = siteFiles("home", machines, "", { to: "nas:/srv/backups" })["stacks/home.yaml"]!;
  const [, release] = /^```yaml\n([^]*?)^```/m.exec(textOf("docs/first-site.md"))!;
  expect(site).toEqual(siteWithoutHostKeys(examined(written + release)));
});

test.each(["pi", "optiplex", "trio", "towers", "maas"])(
  "the example %s logs in as an ordinary user, since installers lock root",
  (name) => expect(siteOf(stackDocument(name)).hosts.map(({ user }) => user)).not.toContain("root"),
);
