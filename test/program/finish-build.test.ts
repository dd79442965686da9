import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { finishBuild } from "../../program/finish-build";

// Broken by: leaving a renamed kind in dist/, where the provider then finds two; or by a build
// without its scripts.
test("files without a source are removed, scripts are copied, the CLI is executable, and nothing else changes", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-build-"));
  const write = (file: string, text = "") => {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  };
  const at = "provider/kinds";
  const kept = [".tsbuildinfo", "program/croft.js", `${at}/new/kind.js`, `${at}/new/kind.js.map`];
  const stale = [`${at}/new/part.js`, `${at}/new/old.sh`, `${at}/old/kind.js`];
  write("program/croft.ts");
  write(`${at}/new/kind.ts`);
  write(`${at}/new/read.sh`, "new\n");
  for (const file of [...kept, ...stale, `${at}/new/read.sh`]) write(`dist/${file}`);
  finishBuild(folder);
  const left = readdirSync(join(folder, "dist"), { recursive: true, encoding: "utf8" });
  const files = left.filter((name) => /\.\w+$/.test(name));
  expect(files.sort()).toEqual([...kept, `${at}/new/read.sh`].sort());
  expect(readFileSync(join(folder, "dist", at, "new/read.sh"), "utf8")).toBe("new\n");
  expect(statSync(join(folder, "dist/program/croft.js")).mode & 0o111).toBe(0o111);
  rmSync(folder, { recursive: true });
});
