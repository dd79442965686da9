import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

/** Output of a fresh process that starts as the program does. Vitest itself uses another loader. */
function program(text: string): unknown {
  const source = `require("./dist/program/start.js"); const pulumi = require("@pulumi/pulumi");
    const loaded = (part) => Object.values(require.cache).filter((m) => m.filename?.includes(part)).length;
    (async () => { ${text} })().then((said) => console.log(JSON.stringify(said)))`;
  const folder = join(__dirname, "../..");
  return JSON.parse(execFileSync("node", ["-e", source], { cwd: folder, encoding: "utf8" }));
}

// Another version of the SDK may load them elsewhere or under another name, or use them at once.
test.each(["/typescript/lib/", "/@npmcli/", "/pacote/"])("the SDK starts without %s", (part) =>
  expect(program(`return loaded("${part}")`)).toBe(0),
);

test("a closure can still be serialised, which needs the compiler", () => {
  const text = `const n = 41; const { text } = await pulumi.runtime.serializeFunction(() => n + 1); return text`;
  expect(program(text)).toContain("return () => n + 1;");
});

test("the dependency solver still loads when it is used", () => {
  const text = `const { Arborist } = require("@npmcli/arborist"); return Arborist.name`;
  expect(program(text)).toBe("Arborist");
});
