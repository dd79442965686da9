/**
 * What follows from a chart's objects. test/components/releases/charts/commands has Helm render
 * them.
 */
import { expect, test } from "vitest";
import { stringify } from "yaml";
import type { LockRow } from "#artifacts/lock";
import { planChartPins } from "#commands/rollback/plan";
import { planDns } from "#components/addons/dns/plan";
import { planExposure } from "#components/site/exposure";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import { scrapedContainers } from "#components/addons/monitoring/targets";
import { factsOf } from "#components/releases/charts/facts";
import { pinsOf, pullsOf } from "#components/releases/charts/images";
import { renderingFaults, renderingWarnings } from "#components/releases/charts/validate";
import { hasClaims } from "#components/releases/upgrade/record";
import { planWeb, webAppUrls } from "#components/addons/web/plan";
import { outsideApps } from "#components/addons/web/render";
import { chartInventory, crd, deployment } from "#test/support/charts";
import { hostKey } from "#test/support/stacks";
import { siteWith } from "./rendered-site";

const locked = (...lock: LockRow[]) => ({ catalogue: [], lock });
const backend = { service: { name: "wiki", port: { number: 80 } } };
const ingress = (host: string, ingressClassName?: string) => ({
  ...{ apiVersion: "networking.k8s.io/v1", kind: "Ingress", metadata: { name: "wiki" } },
  spec: {
    ingressClassName,
    rules: [{ host, http: { paths: ["/api", "/"].map((path) => ({ path, backend })) } }],
  },
});
const web = {
  dns: {},
  web: { domain: "example.org", certificates: "letsencrypt", from: "internet", startPage: false },
};
const own = ingress("docs.example.org");

test("an Ingress gets a DNS record and a certificate, and is exposed only if its release says so", () => {
  const site = siteWith([own], {}, web);
  expect(planDns(site)!.records).toContainEqual({
    name: "docs.example.org",
    addresses: ["192.0.2.11"],
  });
  expect(outsideApps(planWeb(site)!).map(({ host }) => host)).toEqual(["docs.example.org"]);
  expect([webAppUrls(site), planExposure(site), renderingWarnings(site, locked())]).toEqual([
    { wiki: "https://docs.example.org/" },
    {},
    [],
  ]);
  const open = siteWith([own, ingress("example.net")], { ingressFrom: "internet" }, web);
  expect(Object.keys(planExposure(open))).toEqual([
    "https://docs.example.org/",
    "https://example.net/",
  ]);
});

const page = { name: "docs", service: "wiki", port: 80 };

test.each([
  ["add a `web` section", own, {}, {}],
  ["gets no DNS record", ingress("a.b.example.org"), {}, web],
  ["competes with a public `page`", own, { page }, web],
])("a warning says that an Ingress %s", (text, object, release, sections) =>
  expect(renderingWarnings(siteWith([object], release, sections), locked())).toEqual([
    expect.stringContaining(text),
  ]),
);

test("a private `page` stands for the Ingress of its host", () => {
  const site = siteWith([own], { page: { ...page, from: "home" }, ingressFrom: "internet" }, web);
  expect([
    planExposure(site),
    outsideApps(planWeb(site)!),
    renderingWarnings(site, locked()),
  ]).toEqual([{}, [], []]);
});

const sha256 = "a".repeat(64);
const name = "docker.io/library/app";
const pinned = `${name}:latest@sha256:${sha256}`;
const forArm = locked({
  name,
  version: "latest",
  architecture: "arm64",
  source: `${name}:latest`,
  sha256,
  volumes: [],
});
const pi = {
  class: "pi",
  roles: ["worker"],
  address: "192.0.2.12",
  mesh: "10.66.0.12",
  hostKey: hostKey("pi"),
};
const mixed = { hosts: { ...chartInventory({}).hosts, pi } };

test("an image is pulled where it can run, and following the warning ends it", () => {
  const objects = [
    deployment("a", "app"),
    deployment("off", "index.docker.io/library/app", { replicas: 0 }),
  ];
  const site = siteWith(objects, {}, mixed);
  expect(pinsOf(site, forArm, site.releases[0]!)).toEqual({
    app: pinned,
    "index.docker.io/library/app": pinned,
  });
  expect(pullsOf(site, forArm, site.releases[0]!)).toEqual({ [pinned]: ["pi"] });
  expect(renderingWarnings(site, forArm)).toEqual([
    expect.stringContaining("`kubernetes.io/arch: arm64`"),
  ]);
  const selected = deployment("a", "app", {}, { nodeSelector: { "kubernetes.io/arch": "arm64" } });
  expect(renderingWarnings(siteWith([selected], {}, mixed), forArm)).toEqual([]);
});

test("a rollback locks the digest that the chart ran, unless the tag is locked", () => {
  const [site, recorded] = [
    siteWith([deployment("a", "app")]),
    { app: pinned, "chart.version": "1.0.0" },
  ];
  expect(
    pinsOf(site, locked(...planChartPins(site, recorded, locked())), site.releases[0]!),
  ).toEqual({ app: pinned });
  expect(planChartPins(site, recorded, forArm)).toEqual([]);
});

// Broken by: searching the manifest's text, in which a CRD has these words.
test("an operator's database is named as uncovered, and neither it nor the operator is backed up before an upgrade", () => {
  const database = {
    apiVersion: "example.test/v1",
    kind: "Cluster",
    metadata: { name: "db" },
    spec: { storage: { size: "1Gi" } },
  };
  expect(renderingWarnings(siteWith([database]), locked())).toEqual([
    expect.stringContaining("no backup covers Cluster db"),
    expect.stringContaining("nothing will serve the claims of Cluster db"),
  ]);
  const mounting = deployment(
    "a",
    "app",
    {},
    { volumes: [{ name: "a", persistentVolumeClaim: { claimName: "photos" } }] },
  );
  const objects = [database, crd("Cluster", ["persistentVolumeClaim"]), mounting];
  expect(
    objects.map((object) => hasClaims({ manifest: stringify(object) } as StoredRelease)),
  ).toEqual([false, false, true]);
});

test("`metrics` leads from a Service to its pods' port", () => {
  const spec = { selector: { app: "a" }, ports: [{ port: 80, targetPort: "http" }] };
  const hosts = {
    one: { ...chartInventory({}).hosts.one, roles: ["control-plane", "worker", "monitoring"] },
  };
  const scraping = (metrics: object) =>
    siteWith(
      [{ apiVersion: "v1", kind: "Service", metadata: { name: "wiki" }, spec }],
      { metrics },
      { hosts, monitoring: {} },
    );
  expect(scrapedContainers(scraping({ port: 80 }))).toMatchObject([
    { selector: { app: "a" }, port: "http", path: "/metrics" },
  ]);
  expect(renderingFaults(scraping({ port: 81 }), locked())[0]!.reason).toBe(
    "wiki has no port 81; write 80",
  );
  expect(renderingFaults(scraping({ service: "wikki", port: 80 }), locked())[0]!.reason).toContain(
    "did you mean wiki?",
  );
});

test("a generated key is one that differs between two renderings, unless it is a certificate", () => {
  const secrets = (random: string) =>
    Object.entries({
      db: { user: "me", password: random },
      tls: { key: random, crt: `-----BEGIN CERTIFICATE-----${random}` },
    }).map(([name, stringData]) => ({
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name },
      stringData,
    }));
  expect(factsOf(secrets("a"), secrets("b"), []).generated).toEqual({ db: ["password"] });
});
