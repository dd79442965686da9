import { existsSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { runsTypeScript, stacksOf } from "../../inventory/project";
import { command } from "../../inventory/suggest";
import { UsageError } from "../command-line";
import type { Files } from "./files";

const program = `// The program that Pulumi runs. The site is described in stacks/, and node_modules/croft/docs/guides/typescript.md has examples.
import { datacentre } from "croft/sdk";

const home = datacentre();

// The stack's outputs. Croft's commands and docs expect them at the top level.
export = { ...home.outputs };
`;

const testOf = (
  stacks: readonly string[],
) => `// \`npm test\` runs index.ts under Pulumi's mocks. It needs the lock file, which \`npx croft lock\` writes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runProgram } from "croft/testing";

for (const stack of ${JSON.stringify(stacks).replaceAll(",", ", ")})
  test(\`no web app of \${stack} is public\`, async () => {
    const { exposure } = await runProgram(stack);
    const urls = Object.keys(exposure).filter((opening) => opening.startsWith("https://"));
    assert.deepEqual(urls, []);
  });
`;

const testScript = "tsc && node --test bin/index.test.js";

const compilerOptions = {
  strict: true,
  target: "es2022",
  module: "node16",
  moduleResolution: "node16",
  outDir: "bin",
  skipLibCheck: true,
  types: ["node"],
};

/**
 * Pulumi's packages come with Croft. Listed in the project too, they would be installed twice after
 * an upgrade of Croft.
 */
const tools = ["@types/node", "typescript"];

interface Manifest {
  readonly main?: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

const json = (value: object) => `${JSON.stringify(value, undefined, 2)}\n`;

function textAt(folder: string, path: string): string | undefined {
  const file = join(folder, path);
  return existsSync(file) ? readFileSync(file, "utf8") : undefined;
}

/**
 * @param croft folder of the running Croft
 * @throws Error if the switch would discard code that `init` has not written
 */
export function refuseOwnProgram(project: string, croft: string): void {
  if (realpathSync(project) === realpathSync(croft))
    throw new Error(
      `this is a clone of Croft; install Croft into a folder of your own with npm, and run \`${command("init", "NAME --typescript")}\` there`,
    );
  const code = textAt(project, "index.js")?.replace(/^\s*\/\/.*$/gm, "");
  if (code !== undefined && !/^\s*module\.exports = require\(["']croft["']\);?\s*$/.test(code))
    throw new Error(
      "index.js has code of your own; rename it, run this command again, and move that code into index.ts",
    );
}

/**
 * Makes an index.ts the project's program. A program, test or tsconfig.json that exists is kept.
 * @returns the paths that it has written, relative to the project
 */
export function switchToTypeScript(project: string, croft: string): string[] {
  const at = (path: string) => textAt(project, path);
  const settings = at("Pulumi.yaml");
  if (settings === undefined)
    throw new UsageError(
      `this folder has no project yet; name its site, like \`${command("init", "home --typescript")}\``,
    );
  refuseOwnProgram(project, croft);
  const ignored = at(".gitignore") ?? "";
  const files: Files = {
    "index.ts": at("index.ts") ?? program,
    "index.test.ts": at("index.test.ts") ?? testOf(stacksOf(project)),
    "tsconfig.json":
      at("tsconfig.json") ?? json({ compilerOptions, include: ["*.ts", "stacks/*.ts"] }),
    "package.json": withTools(at("package.json") ?? "{}", textAt(croft, "package.json")!),
    ".gitignore": /^bin\/$/m.test(ignored) ? ignored : `${ignored.replace(/[^\n]$/, "$&\n")}bin/\n`,
    "Pulumi.yaml": runsTypeScript(project) ? settings : withCompiler(settings),
  };
  const changed = Object.entries(files).filter(([path, text]) => text !== at(path));
  for (const [path, text] of changed) writeFileSync(join(project, path), text);
  // Last, since Pulumi prefers it: an interrupted switch leaves a project that works.
  rmSync(join(project, "index.js"), { force: true });
  return changed.map(([path]) => path);
}

/** Adds the script `test`, and the versions that Croft itself is built with. */
function withTools(text: string, crofts: string): string {
  const manifest = JSON.parse(text) as Manifest;
  const { dependencies, devDependencies, main, scripts } = manifest;
  const versions = (JSON.parse(crofts) as Manifest).devDependencies!;
  const missing = tools.filter((name) => !(dependencies?.[name] ?? devDependencies?.[name]));
  // `npm init` writes this `main`, and Pulumi would look for that file. It also writes a `test`
  // that only fails.
  const hasTest = !(scripts?.["test"] ?? "no test specified").includes("no test specified");
  if (missing.length === 0 && main !== "index.js" && hasTest) return text;
  return json({
    ...manifest,
    ...(main === "index.js" && { main: "index.ts" }),
    ...(!hasTest && { scripts: { ...scripts, test: testScript } }),
    devDependencies: {
      ...devDependencies,
      ...Object.fromEntries(missing.map((name) => [name, versions[name]])),
    },
  });
}

function withCompiler(settings: string): string {
  const document = parseDocument(settings);
  document.setIn(["runtime", "options", "typescript"], true);
  return document.toString({ lineWidth: 0 });
}
