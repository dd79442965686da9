/**
 * Joins the build's modules into one file, and compiles that. Finding, reading and compiling 700
 * modules took each of Croft's processes longer than its work. from-bundle.ts loads the result.
 */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { setFlagsFromString } from "node:v8";
import { build, type Plugin } from "esbuild";
import {
  bundleFile,
  codeCacheFiles,
  entries,
  type Entry,
  entryFile,
  openBundle,
} from "./from-bundle";
import type * as WarmUp from "./warm-up";

const dist = join(__dirname, "..");

/**
 * A user's program shares Pulumi's SDKs with Croft, but for the protocol that plugins speak. The
 * other packages look for files of their own, or are loaded only when they are used.
 */
const installedPackages = /^(@pulumi\/(?!pulumi\/proto\/)|jiti$|ssh2$|@peculiar\/)/;

const leaveInstalled: Plugin = {
  name: "leave-installed",
  setup(bundler) {
    bundler.onResolve({ filter: /^[^./#]/ }, ({ path }) =>
      installedPackages.test(path) ? { external: true } : undefined,
    );
  },
};

/** Modules read the scripts that stand beside them in the build. */
const keepPlaces: Plugin = {
  name: "keep-places",
  setup(bundler) {
    bundler.onLoad({ filter: /\.js$/ }, ({ path }) => {
      if (!path.startsWith(`${dist}/`)) return undefined;
      const placeOf = (file: string) =>
        `require("node:path").join(__dirname, ${JSON.stringify(relative(dirname(bundleFile), file))})`;
      const contents = readFileSync(path, "utf8").replace(/\b__(dir|file)name\b/g, (name) =>
        placeOf(name === "__dirname" ? dirname(path) : path),
      );
      return { contents };
    });
  },
};

/** Runs and labs may work from the build meanwhile. */
function replaceFile(file: string, content: string | Uint8Array): void {
  writeFileSync(`${file}.new`, content);
  renameSync(`${file}.new`, file);
}

async function joinModules(): Promise<string> {
  const loaders = Object.entries(entries).map(
    ([name, module]) => `"${name}": () => require("./${module}.js"),`,
  );
  const { outputFiles } = await build({
    stdin: { contents: `module.exports = {${loaders.join("\n")}};`, resolveDir: dist },
    absWorkingDir: dist,
    bundle: true,
    platform: "node",
    target: "node20",
    // A script from a code cache cannot import.
    supported: { "dynamic-import": false },
    banner: { js: "(function (module, require, __dirname) {" },
    footer: { js: "})" },
    plugins: [leaveInstalled, keepPlaces],
    logLevel: "error",
    write: false,
  });
  // A comment with a character beyond ASCII would double the size of the text in memory.
  return outputFiles[0]!.text.replace(/^ *\/\/.*\P{ASCII}.*$/gmu, "");
}

async function compile(source: string) {
  const { script, loaders } = openBundle(source);
  await (loaders["warm-up"]() as typeof WarmUp).warmUp();
  const plain = script.createCachedData();
  // As runtime/closure/v8Hooks.js of the SDK does.
  setFlagsFromString("--allow-natives-syntax");
  return { plain, underPulumi: script.createCachedData() };
}

export async function makeBundle(): Promise<void> {
  const source = await joinModules();
  mkdirSync(dirname(bundleFile), { recursive: true });
  const { plain, underPulumi } = await compile(source);
  // V8 knows a cache's source only by its length.
  for (const file of Object.values(codeCacheFiles)) rmSync(file, { force: true });
  replaceFile(bundleFile, source);
  replaceFile(codeCacheFiles.plain, plain);
  replaceFile(codeCacheFiles.underPulumi, underPulumi);
  for (const [name, module] of Object.entries(entries)) {
    const lines = [
      `module.exports = require("../program/from-bundle.js").fromBundle("${name}");`,
      "// From this, Node.js learns the names that an ES module can import.",
      `0 && (module.exports = require("../${module}.js"));`,
    ];
    replaceFile(entryFile(name as Entry), `${lines.join("\n")}\n`);
  }
}
