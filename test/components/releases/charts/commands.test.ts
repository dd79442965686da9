/** `lock`, `update` and `check` with the real Helm and a real registry. */
import { execFile, execFileSync } from "node:child_process";
import { copyFileSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { sha256Of } from "#artifacts/charts";
import { findHelm, helmRelease, installHelm } from "#artifacts/helm";
import { renderedChartsIn } from "#components/releases/charts/lock";
import { applicationRecipes, chartImagesIn } from "#lab/mirror/images/applications/recipes";
import { packageRoot } from "#lab/paths";
import { chartYaml, crd, deployment, writeFolder } from "#test/support/charts";
import { has } from "#test/support/prerequisites";
import { PrivateRegistry } from "#test/support/private-registry";
import { stackDocument } from "#test/support/stacks";
import { cachedTool } from "#test/support/toolchain";
import { VersionsProject } from "#test/support/versions-project";

describe.runIf(has("helm", "registry"))("charts", () => {
  let registry: PrivateRegistry;
  const digests: string[] = [];
  beforeAll(async () => {
    vi.stubEnv("PATH", `${dirname(cachedTool("helm")!)}:${process.env["PATH"]}`);
    registry = await PrivateRegistry.start("127.0.0.1", true);
    for (const [tag, architecture] of ["amd64", "amd64", "arm64"].entries())
      digests.push(
        await registry.pushImage("app", `1.${tag}.0`, [
          { architecture, config: { User: `${tag}` } },
        ]),
      );
  });
  afterAll(() => registry?.stop());

  const croft = ({ folder: cwd }: VersionsProject, line: string, env = process.env) =>
    new Promise<{ ok: boolean; text: string }>((resolve) =>
      execFile(
        process.execPath,
        [join(packageRoot(), "dist/program/croft.js"), ...line.split(" ")],
        { cwd, env },
        (error, stdout, stderr) => resolve({ ok: !error, text: stdout + stderr }),
      ),
    );

  test("have their images pinned and checked, and keep their pins while they cannot be rendered", async () => {
    const project = new VersionsProject(
      `\n  wiki: { chart: "oci://${registry.host}/wiki", version: 1.0.0, valuesFiles: [wiki.yaml] }\n`,
    );
    project.write("wiki.yaml", `registry: ${registry.host}`);
    for (const version of ["1.0.0", "1.1.0", "1.2.0"]) {
      const image =
        "{{ required `registry is required` .Values.registry }}/app:{{ .Chart.Version }}";
      writeFolder(join(project.folder, "wiki"), {
        ...chartYaml("wiki", version),
        "templates/a.yaml": JSON.stringify(deployment("a", image)),
      });
      await registry.pushChart(
        "wiki",
        version,
        execFileSync("tar", ["-czC", project.folder, "wiki"]),
      );
    }
    const pins = () => project.rows.flatMap(({ ofChart, sha256 }) => (ofChart ? sha256 : []));
    expect(await croft(project, "lock")).toMatchObject({ ok: true });
    expect(pins()).toEqual([digests[0]]);
    await project.update("wiki", "--to", "1.1.0");
    expect(pins()).toEqual(digests.slice(0, 2));
    expect((await croft(project, "lock")).text).toContain(" 0 new");
    expect([pins(), (await project.check()).ok]).toEqual([[digests[1]], true]);

    rmSync(join(project.folder, ".croft"), { recursive: true });
    expect(await croft(project, "check", { HOME: project.folder, PATH: project.folder })).toEqual({
      ok: true,
      text: expect.stringContaining("has no Helm"),
    });

    project.write("wiki.yaml", "");
    expect((await croft(project, "lock")).text).toContain("registry is required");
    expect([pins(), (await project.check()).ok]).toEqual([[digests[1]], false]);

    project.write("wiki.yaml", `registry: ${registry.host}`);
    await project.update("wiki", "--to", "1.2.0");
    expect(await project.check()).toMatchObject({
      ok: false,
      lines: expect.arrayContaining([expect.stringContaining("app:1.2.0 is not built for amd64")]),
    });
  });

  test("know the CRDs of the releases before them, and have those of enabled subcharts only", () => {
    const { folder } = new VersionsProject("");
    const dependencies = [{ name: "unused", version: "1.0.0", condition: "withUnused" }];
    writeFolder(join(folder, "operator"), {
      "Chart.yaml": { ...chartYaml("operator")["Chart.yaml"], dependencies },
      "values.yaml": { withUnused: false },
      "crds/two.yaml": [crd("Apple", []), crd("Pear", [])]
        .map((definition) => `---\n${JSON.stringify(definition)}\n`)
        .join(""),
      "templates/crds/plum.yaml": crd("Plum", []),
      "charts/unused/Chart.yaml": chartYaml("unused")["Chart.yaml"],
      "charts/unused/crds/fig.yaml": crd("Fig", []),
    });
    const demand =
      '{{ if not (.Capabilities.APIVersions.Has "example.test/v1/Plum") }}{{ fail "no plums" }}{{ end }}';
    writeFolder(join(folder, "user"), { ...chartYaml("user"), "templates/a.yaml": demand });
    const releases = {
      early: { chart: "user" },
      skipped: { chart: "user", prerender: false },
      late: { chart: "user", after: ["operator"] },
      operator: { chart: "operator" },
    };
    expect(
      renderedChartsIn({ releases }, folder).map(
        ({ rendering }) => rendering && (rendering.failure ?? Object.keys(rendering.facts!.crds)),
      ),
    ).toEqual([
      expect.stringContaining("no plums"),
      undefined,
      [],
      ["apples.example.test", "pears.example.test"],
    ]);
  });

  test.each([
    [
      "a.yaml",
      "---\n# nothing\n---\nkind: Pod\n",
      "plain/a.yaml:4: this is not a Kubernetes object, since it has no `apiVersion`",
    ],
    ["a.yaml", "a: 1\n\tb: 2\n", "plain/a.yaml:2: "],
    ["a.yaml", "\na: $(secret:b)", "plain/a.yaml:2: secrets are not inserted"],
    ["kustomization.yaml", "resources: []", "Kustomize is not supported"],
  ])("of manifests refuse %s with %j", async (file, text, fault) => {
    const project = new VersionsProject("\n  plain: { chart: plain }\n");
    writeFolder(join(project.folder, "plain"), { [file]: text });
    expect(await project.check()).toMatchObject({
      ok: false,
      lines: [expect.stringContaining(fault)],
    });
  });

  test("are rendered by a downloaded Helm if the PATH has none", async () => {
    const { folder } = new VersionsProject("");
    const env = { HOME: folder, PATH: folder };
    const { member } = helmRelease(process.platform, process.arch);
    writeFolder(join(folder, "release"), {
      [member]: `#!/bin/sh\nexec ${cachedTool("helm")} "$@"\n`,
    });
    const archive = join(folder, "helm.tgz");
    execFileSync("tar", ["--mode=755", "-czf", archive, "-C", join(folder, "release"), member]);
    expect(findHelm(env)).toBeUndefined();
    await installHelm(env, {
      checksum: async () => sha256Of(readFileSync(archive)),
      download: async (_, file) => copyFileSync(archive, file),
    });
    expect(findHelm(env)).toContain(folder);
  });

  // Broken by: a newer tag in an example alone, which a lab without the internet cannot get.
  test("of the examples name the images that the lab builds", () => {
    const sourcesOf = (stack: string) =>
      chartImagesIn(stackDocument(stack), packageRoot()).map(({ source }) => source);
    expect([sourcesOf("trio"), sourcesOf("lab")]).toEqual([
      [applicationRecipes.kafka.image, applicationRecipes.cassandra.image],
      [],
    ]);
  });
});
