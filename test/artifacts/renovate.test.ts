/**
 * stacks/renovate.json with the real Renovate, Debian's docker-registry and a simulated Helm
 * repository. That a pull request can be applied is shown in test/lab/upgrades/renovate.test.ts.
 * Not proved here: a forge, and Renovate's own call of `croft lock`.
 */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { stringify } from "yaml";
import { chartYaml, writeFolder } from "../support/charts";
import { needs } from "../support/prerequisites";
import { PrivateRegistry } from "../support/private-registry";
import { renovate } from "../support/renovate";
import { cachedTool } from "../support/toolchain";
import { serve, VersionsProject } from "../support/versions-project";

needs("registry", "helm", "zstd");

const tags = {
  wiki: ["6.8.1", "6.9.0", "7.0.0", "8.0.0", "9.0.0-rc1"],
  feeds: ["1.2-alpine", "1.3-alpine", "1.4"],
  postgres: ["17.5", "17.7", "18.1"],
  mongo: ["8.0.1", "8.0.2", "8.2.0"],
};
const chartVersions = ["1.2.3", "1.3.0"];

function archiveOf(name: string, version: string): Buffer {
  const folder = mkdtempSync(join(tmpdir(), "croft-chart-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFolder(join(folder, name), chartYaml(name, version));
  return execFileSync("tar", ["-czf", "-", "-C", folder, name]);
}

/** @returns its URL */
async function helmRepository(name: string): Promise<string> {
  const files = new Map<string, Buffer | string>();
  const entries = chartVersions.map((version) => {
    const [file, archive] = [`${name}-${version}.tgz`, archiveOf(name, version)];
    files.set(`/stable/${file}`, archive);
    const digest = createHash("sha256").update(archive).digest("hex");
    return { name, version, urls: [file], digest };
  });
  files.set("/stable/index.yaml", stringify({ apiVersion: "v1", entries: { [name]: entries } }));
  const host = await serve(({ url = "" }, response) =>
    response.writeHead(files.has(url) ? 200 : 404).end(files.get(url)),
  );
  return `http://${host}/stable`;
}

test(
  "each pull request changes one version, and passes `croft check`",
  { timeout: 1_800_000 },
  async () => {
    const registry = await PrivateRegistry.start("127.0.0.1", true);
    onTestFinished(() => registry.stop());
    const { host } = registry;
    const pinned: Record<string, string> = {};
    for (const [name, list] of Object.entries(tags))
      for (const tag of list) {
        const image = { architecture: "amd64", config: { Labels: { tag } } };
        const digest = await registry.pushImage(name, tag, image);
        pinned[`${name}:${tag}`] = `${host}/${name}:${tag}@sha256:${digest}`;
      }
    for (const version of chartVersions)
      await registry.pushChart("chat", version, archiveOf("chat", version));

    const project = new VersionsProject(`
  # old: { image: "${host}/wiki:6.8.1" }
  wiki:
    programs:
      app:
        image: ${host}/wiki:6.8.1 # the blog
      db: { image: "${pinned["postgres:17.5"]}", user: 999 }
      cache: { image: '${pinned["mongo:8.0.1"]}' }
  chat: { chart: "oci://${host}/chat", version: 1.2.3 }
  photos:
    version: 1.2.3
    chart: ${await helmRepository("photos")}/photos
include: [stacks/apps.ts]
`);
    project.write(
      "stacks/apps.ts",
      `export default { releases: { feeds: { image: "${pinned["feeds:1.2-alpine"]}" } } };\n`,
    );
    project.env["PATH"] = `${dirname(cachedTool("helm")!)}:${process.env["PATH"]}`;
    vi.stubEnv("PATH", project.env["PATH"]);
    onTestFinished(() => void vi.unstubAllEnvs());
    process.chdir(project.folder);
    expect(await project.lock()).toMatchObject({ ok: true });

    const hostRules = [{ matchHost: "127.0.0.1", insecureRegistry: true }];
    const branches = await renovate(project.folder, { hostRules });

    const changedLines: string[] = [];
    for (const [name, { files, commands }] of Object.entries(branches)) {
      const originals = [...Object.keys(files), "artifacts/lock.yaml"].map(
        (file) => [file, project.read(file)] as const,
      );
      const lines = Object.entries(files).flatMap(([file, text]) => {
        const before = project.read(file).split("\n");
        project.write(file, text);
        return text.split("\n").filter((line, index) => line !== before[index]);
      });
      changedLines.push(lines.map((line) => line.trim()).join("\n"));
      // An image needs no command, so that the hosted app, which runs none, can update it.
      if (lines.some((line) => line.includes("image:")))
        expect(await project.check(), name).toMatchObject({ ok: true });
      expect(commands.at(-1)).toBe("npx croft lock");
      expect(await project.lock(), name).toMatchObject({ ok: true });
      expect(await project.check(), name).toMatchObject({ ok: true });
      for (const [file, text] of originals) project.write(file, text);
      expect(await project.lock()).toMatchObject({ ok: true });
    }
    expect(changedLines.sort()).toEqual(
      [
        ...["6.8.1", "6.9.0", "7.0.0", "8.0.0"].map(
          (tag) => `image: ${pinned[`wiki:${tag}`]} # the blog`,
        ),
        `db: { image: "${pinned["postgres:17.7"]}", user: 999 }`,
        `cache: { image: '${pinned["mongo:8.0.2"]}' }`,
        `export default { releases: { feeds: { image: "${pinned["feeds:1.3-alpine"]}" } } };`,
        `chat: { chart: "oci://${host}/chat", version: 1.3.0 }`,
        "version: 1.3.0",
      ].sort(),
    );
  },
);
