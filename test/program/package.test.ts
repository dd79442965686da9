import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { join } from "node:path";
import { expect, test } from "vitest";
import { needs } from "../support/prerequisites";

needs("git");

const root = join(__dirname, "../..");

interface Packed {
  readonly files: readonly { readonly path: string; readonly mode: number }[];
}

/** What a site gets when it installs Croft. */
const [{ files }] = JSON.parse(
  execFileSync("npm", ["pack", "--dry-run", "--json", "--ignore-scripts"], {
    cwd: root,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "ignore"],
  }),
) as [Packed];
const paths = files.map(({ path }) => path);

test("the package has no tests, benchmarks or sources, and no project of its own", () => {
  // With a Pulumi.yaml, Croft would look for inventories in its own folder.
  const unwanted = /^dist\/(test|bench)\/|(?<!\.d)\.ts$|_test\.go$|\.map$|^Pulumi\./;
  expect(paths.filter((path) => unwanted.test(path))).toEqual([]);
});

test("the package has every file that the lab builds its hosts and programs from", () => {
  const listed = execFileSync("git", ["ls-files", "lab", "charts"], {
    cwd: root,
    encoding: "utf8",
  });
  const needed = listed.split("\n").filter((path) => path !== "" && !/\.ts$|_test\.go$/.test(path));
  expect(needed.filter((path) => !paths.includes(path))).toEqual([]);
});

test("the provider can be executed", () => {
  const launcher = files.find(({ path }) => path === "provider/bin/pulumi-resource-croft");
  expect(launcher?.mode.toString(8)).toBe("755");
});

// Broken by: importing a devDependency, which works in every clone and in no site.
test("what the package imports is installed with it", () => {
  const { dependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
    dependencies: Record<string, string>;
  };
  const imported = paths
    .filter((path) => path.endsWith(".js"))
    .flatMap((path) => [
      ...readFileSync(join(root, path), "utf8").matchAll(
        /\b(?:require|import)\("([^.#"][^"]*)"\)/g,
      ),
    ])
    .map(([, name = ""]) => /^(@[^/]+\/)?[^/]+/.exec(name.replace(/^node:/, ""))?.[0] ?? "");
  // A new site's own program, which `init` writes, imports the package itself.
  const known = [...builtinModules, "croft"];
  const strange = new Set(imported.filter((name) => !known.includes(name)));
  expect([...strange].filter((name) => !Object.hasOwn(dependencies, name))).toEqual([]);
});
