import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

const printedBy = (source: string, ...options: string[]) =>
  execFileSync("node", [...options, "-e", source], {
    cwd: join(__dirname, "../.."),
    encoding: "utf8",
  }).trim();

// Broken by: a flag of V8 that is set before the bundle is opened. All would work, only slower.
test.each([
  ["plain", ""],
  ["underPulumi", 'require("@pulumi/pulumi/runtime/closure/v8Hooks");'],
])("V8 takes the code cache %s", (cache, start) => {
  const source = `${start}
    const { readFileSync } = require("node:fs");
    const { bundleFile, codeCacheFiles, openBundle } = require("./dist/program/from-bundle.js");
    const { script } = openBundle(readFileSync(bundleFile, "utf8"), readFileSync(codeCacheFiles.${cache}));
    console.log(script.cachedDataRejected);`;
  expect(printedBy(source)).toBe("false");
});

test("an ES module imports the library's names", () => {
  const source = 'import { datacentre } from "croft/sdk"; console.log(typeof datacentre);';
  expect(printedBy(source, "--input-type=module")).toBe("function");
});

test("`check` loads neither Pulumi's SDK nor SSH", () => {
  const source = `process.argv = ["node", "croft", "check", "--stack", "pi"];
    process.on("exit", () => console.log(Object.keys(require.cache).filter((file) => file.includes("node_modules"))));
    require("./dist/program/croft.js");`;
  expect(printedBy(source)).toMatch(/pi\.yaml is valid.*\n\[\]$/);
});
