import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { withSubstitutes } from "../../lab/toolchain/substitutes";
import { needs } from "../support/prerequisites";

needs("go");

const files = {
  "go.mod": `module example.test/program
go 1.24
require example.test/library v0.0.0
replace example.test/library => ./library
`,
  "go.sum": "",
  "main.go": `package main
import ("example.test/library/cloud"; "example.test/library/part")
func main() { println(cloud.Name, part.One, part.Two) }
`,
  "library/go.mod": "module example.test/library\ngo 1.24\n",
  "library/cloud/a.go": `package cloud\nconst Name = "its own"\n`,
  "library/cloud/b.go": "package cloud\nconst Large = 1\n",
  "library/part/one.go": `package part\nconst One = "its own"\n`,
  "library/part/two.go": `package part\nconst Two = "its own"\n`,
  "absent/example.test/library/cloud/absent.go": `package cloud\nconst Name = "ours"\n`,
  "absent/example.test/library/part/two.go": `package part\nconst Two = "ours"\n`,
};

test("a substitute replaces its package, or the file of its name", async () => {
  const module = mkdtempSync(join(tmpdir(), "croft-module-"));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(module, path)), { recursive: true });
    writeFileSync(join(module, path), text);
  }
  const copy = mkdtempSync(join(tmpdir(), "croft-copy-"));
  const env = { ...process.env, GOFLAGS: "", GOWORK: "off", GOPROXY: "off" };
  await withSubstitutes(module, copy, "go", env);
  writeFileSync(join(copy, "main.go"), files["main.go"]);
  const said = execFileSync("sh", ["-c", "go run . 2>&1"], { cwd: copy, env, encoding: "utf8" });
  expect(said).toBe("ours its own ours\n");
});
