/**
 * Published Helm charts come into the project, from a server that these tests start. Not proved
 * here: TLS and public registries.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { downloadChart } from "../../artifacts/chart-download";
import { chartRow, chartsIn, keepCharts, sha256Of } from "../../artifacts/charts";
import { Registries } from "../../artifacts/registry";
import { chartFaults } from "../../components/releases/artifacts";
import { alteredChartFaults } from "../../components/releases/charts/files";
import { chartFile } from "../../inventory/published-chart";
import { everyArtifact } from "../support/artifacts";
import { afterFile } from "../support/cleanup";
import { smallSite } from "../support/site";

const chart = Buffer.from("the bytes of a chart");
const sha256 = sha256Of(chart);
const layer = {
  mediaType: "application/vnd.cncf.helm.chart.content.v1.tar+gzip",
  digest: `sha256:${sha256}`,
};

/** By path. The registry wants the token that its realm gives to everybody. */
const served = (origin: string): Record<string, string | Buffer> => ({
  "/token?service=here&scope=pull": JSON.stringify({ token: "t0k" }),
  "/v2/charts/wiki/manifests/1.2.3_home": JSON.stringify({ layers: [{ mediaType: "x" }, layer] }),
  [`/v2/charts/wiki/blobs/${layer.digest}`]: chart,
  "/v2/images/wiki/manifests/1.2.3": JSON.stringify({ layers: [{ mediaType: "x" }] }),
  "/stable/index.yaml": `
entries:
  wiki:
    - { version: 2.0.0, digest: ${sha256Of(Buffer.from("other"))}, urls: [${origin}/files/wiki.tgz] }
    - { version: 1.4.0, urls: ["oci://${host}/charts/wiki:1.2.3_home"] }
    - { version: 1.2.3+home, urls: ["oci://${host}/charts/wiki"] }
    - { version: 1.2.3, digest: ${sha256}, urls: [../files/wiki.tgz] }`,
  "/files/wiki.tgz": chart,
  "/mirror/charts/gone.example/charts/wiki-1.2.3.tgz": chart,
});

const server = createServer(({ url = "", headers }, response) => {
  const body = served(`http://${host}`)[url.replace(/^\/private/, "")];
  if (url.startsWith("/private/") && headers.authorization !== `Basic ${btoa("me:word")}`)
    response.writeHead(401, { "www-authenticate": 'Basic realm="charts"' }).end();
  else if (url.startsWith("/v2/") && headers.authorization !== "Bearer t0k") {
    const challenge = `Bearer realm="http://${host}/token",service="here",scope="pull"`;
    response.writeHead(401, { "www-authenticate": challenge }).end();
  } else response.writeHead(body === undefined ? 404 : 200).end(body);
});
let host: string;
beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterFile(() => void server.close());
const here = (url: string) => url.replace("HOST", host);

test.each([
  ["a registry", "oci://HOST/charts/wiki", "1.2.3+home"],
  ["a repository", "http://HOST/stable/wiki", "1.2.3"],
  ["the registry and tag that an index names", "http://HOST/stable/wiki", "1.4.0"],
  ["the registry that an index names without a tag", "http://HOST/stable/wiki", "1.2.3+home"],
])("a chart comes from %s", async (_, url, version) =>
  expect(await downloadChart({ url: here(url), version })).toEqual(chart),
);

test("a private repository of charts gets the login of its host", async () => {
  const wanted = { url: here("http://HOST/private/stable/wiki"), version: "1.2.3" };
  const as = (password: string) => new Registries(async () => ({ username: "me", password }));
  expect(await downloadChart(wanted, as("word"))).toEqual(chart);
  await expect(downloadChart(wanted, as("other"))).rejects.toThrow(`${host} refuses the user me`);
  await expect(downloadChart(wanted)).rejects.toThrow("or is private");
});

test("a chart of Docker Hub comes from its registry, and not from its website", async () => {
  const asked = vi.spyOn(globalThis, "fetch").mockResolvedValue(new Response("", { status: 404 }));
  onTestFinished(() => asked.mockRestore());
  await expect(
    downloadChart({ url: "oci://docker.io/some/wiki", version: "1.2.3" }),
  ).rejects.toThrow("docker.io/some/wiki:1.2.3 does not exist");
  expect(asked.mock.calls.map(([url]) => url)).toEqual([
    "https://registry-1.docker.io/v2/some/wiki/manifests/1.2.3",
  ]);
});

test("a chart that an index has on Docker Hub uses the login of docker.io", async () => {
  const urls = ["oci://registry-1.docker.io/some/wiki:1.2.3"];
  const registries = new Registries(
    async (name) => (name === "docker.io" ? { username: "me", password: "wrong" } : undefined),
    async (url) =>
      url.endsWith("/index.yaml")
        ? Response.json({ entries: { wiki: [{ version: "1.2.3", urls }] } })
        : new Response("", { status: 401 }),
  );
  await expect(
    downloadChart({ url: "https://charts.example/wiki", version: "1.2.3" }, registries),
  ).rejects.toThrow("docker.io refuses the user me");
});

test("a chart whose registry is gone comes from the site's mirror", async () => {
  const wanted = { url: "oci://gone.example/charts/wiki", version: "1.2.3" };
  expect(await downloadChart({ ...wanted, mirror: `http://${host}/mirror/` })).toEqual(chart);
});

test.each([
  [
    "oci://HOST/charts/wiki",
    "9.9.9",
    /charts\/wiki:9.9.9 does not exist; check its name and version$/,
  ],
  ["oci://HOST/images/wiki", "1.2.3", /images\/wiki:1.2.3 is not a Helm chart$/],
  ["http://HOST/stable/wiki", "2.0.0", /its SHA-256 is \w{64}, not \w{64}$/],
  [
    "http://HOST/stable/wiki",
    "9.9.9",
    /index.yaml lists no wiki 9.9.9; the first that it lists is 2.0.0$/,
  ],
  ["http://HOST/stable/notes", "1.0.0", /index.yaml lists no notes 1.0.0$/],
])("no chart for %s %s", (url, version, reason) =>
  expect(downloadChart({ url: here(url), version })).rejects.toThrow(reason),
);

test("an inventory's published charts, whatever else is wrong in it", () => {
  const [url, version] = ["oci://reg.example/wiki", "1.2.3"];
  const releases = { own: { chart: "charts/own" }, wiki: { chart: url, version }, empty: null };
  expect(chartsIn({ releases })).toEqual([{ url, version }]);
  const mirror = "http://10.0.0.1";
  expect(chartsIn({ releases, artifacts: { mirror: { http: mirror } } })).toEqual([
    { url, version, mirror },
  ]);
  expect(chartsIn(null)).toEqual([]);
});

const project = mkdtempSync(join(tmpdir(), "croft-charts-"));
afterFile(() => rmSync(project, { recursive: true }));
const wiki = { url: "oci://reg.example/charts/wiki", version: "1.2.3" };
const file = join(project, chartFile(wiki));

test("a chart is fetched once, locked, and removed when no inventory uses it any more", async () => {
  const fetched: string[] = [];
  const keep = (known: Parameters<typeof keepCharts>[1], wanted = [wiki, wiki]) =>
    keepCharts(project, known, wanted, async ({ url }) => {
      fetched.push(url);
      return chart;
    });
  const { rows } = await keep([]);
  expect(rows).toEqual([
    {
      name: "reg.example/charts/wiki",
      version: "1.2.3",
      architecture: "all",
      source: wiki.url,
      sha256,
    },
  ]);
  expect(readFileSync(file)).toEqual(chart);
  expect(await keep(rows)).toEqual({ rows, missed: [] });
  expect(fetched).toEqual([wiki.url]);
  await keep(rows, []);
  expect(existsSync(file)).toBe(false);
  // Broken by: locking whatever is served today.
  const other = [{ ...rows[0]!, sha256: "0".repeat(64) }];
  expect(await keep(other)).toEqual({
    rows: other,
    missed: [
      `reg.example/charts/wiki/1.2.3/all: its SHA-256 is ${sha256}, but ${"0".repeat(64)} is locked`,
    ],
  });
  expect(existsSync(file)).toBe(false);
});

test("only the locked file gets to Helm", () => {
  const path = join(project, "wiki.tgz");
  writeFileSync(path, chart);
  const release = {
    name: "wiki",
    namespace: "wiki",
    chart: path,
    values: {},
    pages: [],
    published: wiki,
  };
  const site = { ...smallSite(), releases: [release] };
  const faults = (lock: { sha256: string }[]) => {
    const sources = {
      ...everyArtifact(),
      lock: lock.map((row) => ({ ...chartRow(wiki), ...row })),
    };
    return [...chartFaults(site, sources), ...alteredChartFaults(site, sources)];
  };
  expect(faults([{ sha256 }])).toEqual([]);
  expect(faults([{ sha256: "0".repeat(64) }])).toEqual([
    {
      path: "releases.wiki.chart",
      reason: `${path} is not the locked file; delete it, and run "npx croft lock"`,
    },
  ]);
  expect(faults([])).toEqual([
    {
      path: "releases.wiki.chart",
      reason:
        'reg.example/charts/wiki/1.2.3/all has no hash in the lock file; add it with "npx croft lock"',
    },
  ]);
});
