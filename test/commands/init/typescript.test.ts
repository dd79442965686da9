/** That the written project compiles and runs is shown in test/sdk/library.test.ts. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type InitArgs, parseInit } from "#commands/init/arguments";
import { type Files, projectFiles } from "#commands/init/files";
import { switchToTypeScript } from "#commands/init/typescript";
import { writeSite } from "#commands/init/write";
import { runsTypeScript } from "#inventory/project";

const root = join(__dirname, "../../..");
const old = projectFiles("1.2.3");

function project(files: Files) {
  const folder = mkdtempSync(join(tmpdir(), "croft-init-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) writeFileSync(join(folder, path), text);
  return { folder, at: (path: string) => readFileSync(join(folder, path), "utf8") };
}

test("the switch keeps the project's settings, and a second one changes nothing", () => {
  const manifest = { main: "index.js", dependencies: { croft: "1.2.3", typescript: "5.8.0" } };
  const { folder, at } = project({
    ...old,
    "package.json": JSON.stringify(manifest),
    ".gitignore": "mine",
  });
  expect(runsTypeScript(folder)).toBe(false);
  const written = switchToTypeScript(folder, root);
  expect(readdirSync(folder).sort()).toEqual(written.sort());
  expect(written).not.toContain("index.js");
  expect(at("Pulumi.yaml")).toBe(
    old["Pulumi.yaml"]!.replace("typescript: false", "typescript: true"),
  );
  expect(at(".gitignore")).toBe("mine\nbin/\n");
  expect(JSON.parse(at("package.json"))).toEqual({
    ...manifest,
    main: "index.ts",
    scripts: { test: "tsc && node --test bin/index.test.js" },
    devDependencies: { "@types/node": expect.stringMatching(/^\d+\.\d+\.\d+$/) as string },
  });
  writeFileSync(join(folder, "index.ts"), "// edited\n");
  expect(switchToTypeScript(folder, root)).toEqual([]);
  expect(at("index.ts")).toBe("// edited\n");
});

test("a site can be written in TypeScript at once", () => {
  const { folder } = project(old);
  const args = parseInit(["home", "a=192.168.1.11", "--typescript"]) as InitArgs;
  expect(writeSite(args, folder, root)).toEqual(
    expect.arrayContaining(["stacks/home.yaml", "index.ts", "tsconfig.json"]),
  );
  expect(runsTypeScript(folder)).toBe(true);
});

test.each<[string, Files]>([
  ["index.js has code of your own", { ...old, "index.js": `${old["index.js"]}mine();\n` }],
  ["this folder has no project yet", {}],
])("nothing is written if %s", (reason, files) => {
  const { folder } = project(files);
  expect(() => switchToTypeScript(folder, root)).toThrow(reason);
  expect(readdirSync(folder).sort()).toEqual(Object.keys(files).sort());
});

test("a clone of Croft is not switched", () => {
  const { folder } = project({ "Pulumi.yaml": old["Pulumi.yaml"]! });
  expect(() => switchToTypeScript(folder, folder)).toThrow("this is a clone of Croft");
});
