import { expect, test } from "vitest";
import { stringify } from "yaml";
import { layers } from "#components/layers";
import { readSite } from "#inventory/read";
import { chartInventory } from "#test/support/charts";
import { recordingOf } from "#test/support/stacks";

function read(
  release: object,
  files: Record<string, string> = {},
  place: "chart" | "manifests" | "absent" = "chart",
) {
  const inventory = {
    file: "site.yaml",
    text: stringify(chartInventory({ wiki: { chart: "charts/wiki", ...release } })),
  };
  return readSite(layers, { inventory, textAt: (path) => files[path], chartAt: () => place })
    .releases[0]!;
}

test("values files are read as Helm reads them, and merged in order below `values`", () => {
  const files = {
    "a.yaml":
      "probe: { http: 1, port: 1 }\nlist: [1, 2]\nmode: 0644\nflag: yes\ndir: .\nhash: e5\nday: 2026-01-02\nempty:\n",
    "b.yaml": "probe: { http: null, port: 2 }\nlist: [3]\n",
    "c.yaml": "# nothing\n",
  };
  expect(
    read({ valuesFiles: Object.keys(files), values: { probe: { port: 3 }, gone: null } }, files)
      .values,
  ).toEqual({
    ...{ probe: { http: null, port: 3 }, list: [3], empty: null, gone: null },
    ...{ mode: 420, flag: true, dir: ".", hash: "e5", day: "2026-01-02" },
  });
});

test("a null is dropped inside a list, and deletes a default elsewhere", () => {
  const files = {
    "a.yaml": "gone:\nhosts:\n  - name: a\n    tls:\n    paths: [{ path: /, type: }, null]\n",
  };
  expect(
    read({ valuesFiles: ["a.yaml"], values: { env: [{ name: "A", value: null }] } }, files).values,
  ).toEqual({
    gone: null,
    hosts: [{ name: "a", paths: [{ path: "/" }, null] }],
    env: [{ name: "A" }],
  });
});

test.each([
  [undefined, /site.yaml:\d+:\d+ releases.wiki.valuesFiles\[0\]: a.yaml cannot be read/],
  ["a: 1\nb: [\n", /a.yaml:[23]:\d+/],
  ["- a\n", /a.yaml:1:1.* must be a mapping/],
  ["a: *absent\n", /a.yaml:1:4.*there is no anchor/],
  [
    "a:\n  b: $(secret:pass)\n",
    /a.yaml:2:3 releases.wiki.values.a.b: pass is not among the `secrets`/,
  ],
])("a fault in a values file has its place: %j", (text, fault) =>
  expect(() =>
    read({ valuesFiles: ["a.yaml"] }, text === undefined ? {} : { "a.yaml": text }),
  ).toThrow(fault),
);

test.each([
  [{ timeout: 600 }, "chart", "write one like 90s or 15m"],
  [{ ingressFrom: "home" }, "chart", "has no effect without a `web` section"],
  [{ metrics: { port: 80 } }, "chart", "there is no `monitoring` section"],
  [{ values: { a: 1 } }, "manifests", "plain manifests take no values"],
  [{ chart: "grafana/grafana", version: "1.0.0" }, "absent", "write the repository's URL"],
] as const)("%j is refused with advice", (release, place, advice) =>
  expect(() => read(release, {}, place)).toThrow(advice),
);

test("`timeout` is Helm's", async () => {
  const graph = await recordingOf(
    chartInventory({ wiki: { chart: "charts/visits", timeout: "15m" } }),
  );
  expect(graph.lookUp("kubernetes:helm.sh/v3:Release", "releases-wiki").inputs["timeout"]).toBe(
    900,
  );
});
