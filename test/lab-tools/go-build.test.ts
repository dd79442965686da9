/** What the lab's builds of Go binaries do when they run. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { versions } from "../../artifacts/versions";
import { packageRoot } from "../../lab/paths";
import { ensureGoBinary } from "../../lab/toolchain/go-build";
import { has } from "../support/prerequisites";
import { cachedTool } from "../support/toolchain";

/**
 * Builds a program that prints its version, and uses the resolver.
 * @returns the binary's path, and that of its source
 */
async function built(cgo: boolean): Promise<{ binary: string; source: string }> {
  const source = mkdtempSync(join(tmpdir(), "croft-module-"));
  vi.stubEnv("CROFT_CACHE", source);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(source, { recursive: true });
  });
  writeFileSync(join(source, "go.mod"), "module example.test/tool\ngo 1.24\n");
  writeFileSync(
    join(source, "main.go"),
    `package main
${cgo ? 'import "C"' : ""}
import ("net"; "os")
var version string
func main() { net.LookupPort("tcp", "ssh"); os.Stdout.WriteString(version) }
`,
  );
  const recipe = {
    name: "tool",
    version: "1.2.3",
    module: relative(packageRoot(), source),
    packages: ["."],
    stamps: { "main.version": "v1.2.3" },
    origin: "example.test/tool@v1.2.3",
    cgo,
  };
  const { folder } = await ensureGoBinary(recipe, "amd64", () => undefined);
  return { binary: join(folder, "tool"), source };
}

test.runIf(has("go")).for([false, true])(
  "a binary reports its version, needs no shared library, and has no path of the machine; with cgo: %s",
  { timeout: 600_000 },
  async (cgo) => {
    const { binary, source } = await built(cgo);
    expect(execFileSync(binary, { encoding: "utf8" })).toBe("v1.2.3");
    expect(spawnSync("ldd", [binary], { encoding: "utf8" }).stderr).toContain(
      "not a dynamic executable",
    );
    const bytes = readFileSync(binary);
    // Even in a static binary, the C library's resolver loads shared objects.
    expect([bytes.includes(source), bytes.includes("libnss_")]).toEqual([false, false]);
  },
);

test.runIf(has("kubeadm"))("Kubernetes reports its version", () =>
  expect(
    execFileSync(cachedTool("kubeadm")!, ["version", "--output", "short"], { encoding: "utf8" }),
  ).toBe(`v${versions.kubernetes}\n`),
);
