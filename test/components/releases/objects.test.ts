/**
 * How a release's objects are read from its manifest, and how a difference is described. What the
 * API makes of them is shown by test/plugins/release-objects.
 */
import { expect, test } from "vitest";
import { differingFields } from "#components/kubernetes/live/api/differences";
import { chartMetadata } from "#components/releases/charts/files";
import { releasedObjects } from "#components/releases/live/manifest";
import { descriptionOf } from "#components/releases/kinds/release-objects/revision";
import { imageNodes } from "#components/releases/upgrade/plan";
import { everyArtifact } from "../../support/artifacts";
import { datacentreOf } from "../../support/datacentre";
import { record } from "../../support/record";
import { smallSite } from "../../support/site";

const objects = (manifest: string) => releasedObjects(manifest, "page", "web");

// Broken by: YAML 1.2, in which `yes` and `0644` have other values than those that Helm has sent.
test("a manifest is read as Helm reads it", () => {
  const manifest = `# Source: page/templates/a.yaml
kind: Thing
apiVersion: v1
metadata: { name: a, creationTimestamp: null }
spec: { on: yes, mode: 0644, since: 2026-01-02, at: 12:30, empty: , twice: 1, twice: 2 }
status: {}
---
# nothing
`;
  expect(objects(manifest).map(({ spec, status }) => ({ spec, status }))).toEqual([
    {
      // An unquoted "on" is a boolean, even as a key.
      spec: { true: true, mode: 420, since: "2026-01-02", at: "12:30", twice: 2 },
      status: undefined,
    },
  ]);
});

test("lists become their items, and each object gets Helm's labels and annotations", () => {
  const manifest = `apiVersion: v1
kind: ConfigMapList
items: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: a, labels: { b: c } } }]
`;
  expect(objects(manifest)).toEqual([
    {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: {
        name: "a",
        labels: { b: "c", "app.kubernetes.io/managed-by": "Helm" },
        annotations: {
          "meta.helm.sh/release-name": "page",
          "meta.helm.sh/release-namespace": "web",
        },
      },
    },
  ]);
});

test("invalid YAML is an error", () =>
  expect(() => objects("a: [")).toThrow(/^the manifest in its record is not YAML: /));

const long = "x".repeat(200);

test.each<[string, unknown, unknown, Record<string, string>]>([
  ["the same", { a: [1] }, { a: [1] }, {}],
  ["a number", { a: 0 }, { a: 2 }, { "spec.a": "0, released as 2" }],
  ["absent", {}, { a: "b" }, { "spec.a": 'absent, released as "b"' }],
  ["not released", { a: "b" }, {}, { "spec.a": '"b", not released' }],
  [
    "items by name",
    {
      of: [
        { name: "b", n: 1 },
        { name: "a", n: 9 },
      ],
    },
    {
      of: [
        { name: "b", n: 1 },
        { name: "a", n: 2 },
      ],
    },
    { "spec.of[a].n": "9, released as 2" },
  ],
  ["items by position", { of: ["a", "b"] }, { of: ["a"] }, { "spec.of[1]": '"b", not released' }],
  [
    "another order",
    { of: [{ name: "b" }, { name: "a" }] },
    { of: [{ name: "a" }, { name: "b" }] },
    { "spec.of": '[{"name":"b"},{"name":"a"}], released as [{"name":"a"},{"name":"b"}]' },
  ],
  [
    "a long text, from where it differs",
    { text: `${long}here` },
    { text: `${long}there` },
    { "spec.text": `…"${"x".repeat(20)}here", released as …"${"x".repeat(20)}there"` },
  ],
  ["a key with dots", { "a.b": 1 }, { "a.b": 2 }, { 'spec["a.b"]': "1, released as 2" }],
])("description of a difference: %s", (_, live, applied, expected) =>
  expect(
    differingFields({ spec: live as object }, { spec: applied as object }, "released"),
  ).toEqual(expected),
);

test("fields that the server maintains are no difference", () => {
  const metadata = { name: "a", resourceVersion: "1", generation: 1, managedFields: [1] };
  expect(
    differingFields({ metadata, status: { a: 1 } }, { metadata: { name: "a" } }, "released"),
  ).toEqual({});
});

// Broken by: descriptions that quote values.
test("of a Secret, only the paths are shown, even for annotations", () => {
  const live = {
    kind: "Secret",
    data: { a: "b3Blbg==" },
    metadata: { annotations: { x: "open" } },
  };
  const applied = { kind: "Secret", data: { a: "c2VzYW1l" }, metadata: {} };
  expect(differingFields(live, applied, "released")).toEqual({
    "metadata.annotations": "differs from what was released",
    "data.a": "differs from what was released",
  });
});

// Broken by: upgrading first. Helm's patch of an edited Service would be invalid forever
// ("duplicate nodePort").
test("edited objects are restored before Helm upgrades their release, and a release `after` it waits for both", async () => {
  const [page] = smallSite().releases;
  const site = smallSite({
    releases: [
      page!,
      { name: "next", namespace: "n", chart: page!.chart!, values: {}, pages: [], after: ["page"] },
    ],
  });
  const graph = await record(
    () => void datacentreOf("small", { site, artifacts: everyArtifact() }),
  );
  const type = "croft:releases:ReleaseObjects";
  const row = graph.lookUp(type, "releases-page");
  const release = "kubernetes:helm.sh/v3:Release";
  expect(graph.lookUp(release, "releases-page").dependsOn).toContain(`${type} releases-page`);
  expect(graph.lookUp(type, "releases-next").dependsOn).toContain(`${release} releases-page`);
  expect(graph.lookUp(release, "releases-next").dependsOn).toContain(`${type} releases-next`);
  const { kubeconfig, values, ...plain } = row.inputs;
  expect(values).toEqual(graph.lookUp(release, "releases-page").inputs["values"]);
  expect(kubeconfig).toContain("https://192.0.2.11:6443");
  expect(plain).toEqual({
    cluster: "small",
    release: "page",
    namespace: "web",
    otherServers: ["12", "21", "22"].map((n) => `https://192.0.2.${n}:6443`),
    serverName: "api.small.internal",
    versions: { "chart.version": chartMetadata("charts/visits").version },
    upgrade: {
      ...{ stack: "test", backupHost: false, warns: true },
      ...{ paths: [], webApps: [], members: [], workers: [] },
      nodes: imageNodes(site),
      unkept: { abandoned: [], covered: {} },
    },
    confidential: false,
    chart: false,
    differences: {},
    comparison: "compared",
  });
  expect(row.secrets).toEqual(["kubeconfig", "upgrade"]);
});

// Broken by: trusting a revision's description, and keeping one of Croft's own that failed.
test.each([
  ["deployed", "Croft"],
  ["failed", "Croft, instead of revision 4"],
])("if Croft's last revision is %s, the next one is described as %s", (status, expected) => {
  const chart = { metadata: { name: "page", version: "1.0.0" } };
  const info = { status, description: "Croft" };
  const newest = { name: "page", namespace: "web", version: 4, info, chart, manifest: "" };
  expect(descriptionOf(newest, {})).toBe(expected);
});
