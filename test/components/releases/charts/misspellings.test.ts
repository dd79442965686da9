/** Misspelt values, with the real Helm. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { withRenderedCharts } from "#components/releases/charts/prerender";
import { renderingFaults } from "#components/releases/charts/validate";
import { everyArtifact } from "#test/support/artifacts";
import { chartInventory, chartYaml, writeFolder } from "#test/support/charts";
import { has } from "#test/support/prerequisites";
import { siteOf } from "#test/support/stacks";
import { cachedTool } from "#test/support/toolchain";

const wikiTemplate = `
apiVersion: v1
kind: ConfigMap
metadata: { name: wiki }
data:
  persistent: "{{ .Values.persistence.enabled }}"
  label: "{{ .Values.label }}"
  labels: "{{ .Values.labels }}"
  {{- range $name, $value := .Values.env }}
  {{ $name }}: "{{ $value }}"
  {{- end }}
---
apiVersion: v1
kind: Secret
metadata: { name: wiki }
stringData: { password: "{{ randAlphaNum 20 }}" }
`;
const storeTemplate = `
apiVersion: v1
kind: ConfigMap
metadata: { name: store }
data: { replicas: "{{ .Values.replicas }}" }
`;

describe.runIf(has("helm"))("a chart's values", () => {
  const project = mkdtempSync(join(tmpdir(), "croft-misspellings-"));
  beforeAll(() => {
    vi.stubEnv("PATH", `${dirname(cachedTool("helm")!)}:${process.env["PATH"]}`);
    const dependencies = [{ name: "store", version: "1.0.0", alias: "database" }];
    writeFolder(join(project, "wiki"), {
      "Chart.yaml": { ...chartYaml("wiki")["Chart.yaml"], dependencies },
      "values.yaml": { persistence: { enabled: false }, label: "", env: { PORT: 80 }, unused: 1 },
      "templates/all.yaml": wikiTemplate,
    });
    writeFolder(join(project, "store"), {
      ...chartYaml("store"),
      "values.yaml": { replicas: 1 },
      "templates/all.yaml": storeTemplate,
    });
    mkdirSync(join(project, "wiki/charts"));
    execFileSync("tar", ["-czf", "wiki/charts/store-1.0.0.tgz", "store"], { cwd: project });
    execFileSync("tar", ["-czf", "wiki.tgz", "wiki"], { cwd: project });
  });
  afterAll(() => rmSync(project, { recursive: true }));

  function faultsOf(values: object, chart = "wiki") {
    const site = withRenderedCharts(siteOf(chartInventory({ wiki: { chart, values } })), project);
    return renderingFaults(site, everyArtifact(site)).map(
      ({ path, reason }) => `${path}: ${reason}`,
    );
  }

  describe.each(["wiki", "wiki.tgz"])("in %s", (chart) => {
    test.each([
      ["persistance", "persistence", (key: string) => ({ [key]: { enabled: true } })],
      ["persistence.enable", "enabled", (key: string) => ({ persistence: { [key]: true } })],
      ["database.replica", "replicas", (key: string) => ({ database: { [key]: 2 } })],
    ])("%s is refused until it is renamed to %s", (path, meant, valuesWith) => {
      expect(faultsOf(valuesWith(path.split(".").at(-1)!), chart)).toEqual([
        `releases.wiki.values.${path}: the chart ignores this key; rename it to ${meant}, or remove it`,
      ]);
      expect(faultsOf(valuesWith(meant), chart)).toEqual([]);
    });
  });

  test.each([
    ["an entry of a free-form map", { env: { PORTS: 81 } }],
    ["a key that the templates read and the defaults lack", { labels: "a" }],
    ["a key whose neighbour has no effect either", { unuse: 2 }],
    ["a key that only holds an anchor", { common: { a: 1 } }],
  ])("%s is accepted", (_, values) => expect(faultsOf(values)).toEqual([]));
});
