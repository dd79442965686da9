/**
 * Releases with a list as their `page`, and routes with a path. That Traefik routes them so is
 * shown in test/lab/web/web.test.ts.
 */
import { expect, test } from "vitest";
import { planDns } from "#components/addons/dns/plan";
import { planProbes } from "#components/addons/monitoring/plan";
import { planWeb, serviceFaults } from "#components/addons/web/plan";
import { renderIngress } from "#components/addons/web/render";
import { everyArtifact } from "#test/support/artifacts";
import { datacentreOf } from "#test/support/datacentre";
import { ancestors } from "#test/support/graph";
import { record } from "#test/support/record";
import { inventoryOf } from "../../support/inventory-of";

const route = (service: string, name: string, path?: string) => ({ name, path, service, port: 80 });
const [read, edit] = [route("wiki", "read"), route("wiki", "edit")];
const [files, api] = [route("wiki", "read", "/files"), route("shop", "read", "/api/v1")];

const siteOf = (pages: Record<string, object>, certificates = "own") =>
  inventoryOf(
    { node: { roles: ["control-plane", "worker"] } },
    {
      web: { domain: "example.org", certificates, from: "internet", startPage: false },
      mesh: { kind: "wireguard", network: "10.66.0.0/24", endpoint: "home.example.org" },
      dns: {},
      releases: Object.fromEntries(
        Object.entries(pages).map(([name, page]) => [
          name,
          { chart: "charts/visits", namespace: name, page },
        ]),
      ),
    },
  );
const recorded = (...args: Parameters<typeof siteOf>) =>
  record(() => datacentreOf("home", { site: siteOf(...args), artifacts: everyArtifact() }).outputs);
/** The inputs of the routes' and the certificates' resources, by type and name. */
async function inputsOf(...args: Parameters<typeof siteOf>) {
  const { resources } = await recorded(...args);
  const own = resources.filter(({ parent }) => /^croft:web:(?!IngressPrivacy)/.test(parent));
  return Object.fromEntries(own.map(({ type, name, inputs }) => [`${type} ${name}`, inputs]));
}

const all = { shop: api, wiki: [read, edit, files] };
const INGRESS = "kubernetes:networking.k8s.io/v1:Ingress";

test("a list with one entry, and the path /, are the same site as a single `page`", () =>
  expect(JSON.stringify(siteOf({ wiki: [{ ...read, path: "/" }] }))).toBe(
    JSON.stringify(siteOf({ wiki: read })),
  ));

test.each([
  ["own", ["CertRequest", "Ingress", "LocallySignedCert", "PrivateKey", "Secret"]],
  ["letsencrypt", ["Certificate", "Ingress"]],
])(
  "more routes change nothing that exists, and only a new name gets a certificate: %s",
  async (ca, types) => {
    const before = await inputsOf({ wiki: read }, ca);
    const after = await inputsOf(all, ca);
    for (const [name, inputs] of Object.entries(before)) expect(after[name], name).toEqual(inputs);
    const added = Object.keys(after).filter((name) => !(name in before));
    expect(added.map((name) => name.split(":").at(-1)).sort()).toEqual(
      [
        ...types.map((type) => `${type} web-wiki.edit`),
        "Ingress web-shop.read/api/v1",
        "Ingress web-wiki.read/files",
      ].sort(),
    );
  },
);

test("the order of releases and routes changes nothing while the same name comes first", async () =>
  expect(await inputsOf({ wiki: [files, edit, read], shop: api })).toEqual(await inputsOf(all)));

test("a name that has only paths has one certificate too, in any order", () => {
  const certified = [{ id: "shop", release: "shop", namespace: "shop", host: "read.example.org" }];
  expect(planWeb(siteOf({ shop: api, wiki: files }))!.certified).toEqual(certified);
  expect(planWeb(siteOf({ wiki: files, shop: api }))!.certified).toEqual(certified);
});

test("a route names the certificate only in its own release, and waits for it in another", async () => {
  const { lookUp, resources, outputs } = await recorded(all);
  const tlsOf = (name: string) => (lookUp(INGRESS, name).inputs["spec"] as { tls: unknown }).tls;
  expect(["web-wiki.edit", "web-wiki.read/files", "web-shop.read/api/v1"].map(tlsOf)).toEqual([
    [{ hosts: ["edit.example.org"], secretName: "wiki.edit-page" }],
    [{ hosts: ["read.example.org"], secretName: "wiki-page" }],
    [{ hosts: ["read.example.org"] }],
  ]);
  expect([...ancestors(resources).get(`${INGRESS} web-shop.read/api/v1`)!]).toContain(
    "kubernetes:core/v1:Secret web-wiki",
  );
  expect(outputs["pages"]).toEqual({
    shop: "https://read.example.org/api/v1",
    wiki: "https://read.example.org/",
    "wiki.edit": "https://edit.example.org/",
    "wiki.read/files": "https://read.example.org/files",
  });
});

// Traefik's rules are those of loadRouter in its pkg/provider/kubernetes/ingress, and their length
// is the default priority.
test("a path matches whole segments, and ranks above shorter ones", () => {
  const ingress = renderIngress(planWeb(siteOf({ shop: api }))!.pages[0]!, undefined);
  const backend = { service: { name: "shop", port: { number: 80 } } };
  expect(ingress.spec.rules[0]!.http.paths).toEqual([
    { path: "/api/v1", pathType: "Exact", backend },
    { path: "/api/v1/", pathType: "Prefix", backend },
  ]);
  expect(ingress.metadata).toEqual({
    name: expect.stringMatching(/^shop\.read\.[0-9a-f]{8}-page$/),
    namespace: "shop",
    annotations: {
      "croft.internal/from": "internet",
      "traefik.ingress.kubernetes.io/router.entrypoints": "https",
      // The route of "/" has 43.
      "traefik.ingress.kubernetes.io/router.priority": "50",
    },
  });
});

test("each name has one DNS record, and each route a probe", () => {
  const site = siteOf(all);
  expect(planDns(site)!.records.map(({ name }) => name)).toEqual([
    "node.home.internal",
    "read.example.org",
    "edit.example.org",
  ]);
  const probes = planProbes(site).filter(({ through }) => through);
  expect(
    probes.map(({ instance, parameters: parameters }) => [
      instance,
      parameters["hostname"],
      parameters["target"],
    ]),
  ).toEqual([
    ["read.example.org/api/v1", "read.example.org", "https://10.66.0.10:443/api/v1"],
    ["read.example.org", "read.example.org", "https://10.66.0.10:443/"],
    ["edit.example.org", "edit.example.org", "https://10.66.0.10:443/"],
    ["read.example.org/files", "read.example.org", "https://10.66.0.10:443/files"],
  ]);
});

test("a Service that the chart lacks is reported at its entry", () =>
  expect(serviceFaults(planWeb(siteOf(all))!.pages[2]!, {}).map(({ path }) => path)).toEqual([
    "releases.wiki.page[1].service",
  ]));

test("each container has the ports of its own routes", () => {
  const app = {
    programs: { api: { image: "a:1" }, app: { image: "a:1", ports: [9] } },
    page: [
      { name: "a", port: 80 },
      { name: "a", path: "/api", service: "api", port: 81 },
      { name: "b", port: 82 },
      { name: "c", port: 80 },
    ],
  };
  const web = { domain: "home.internal", certificates: "own" };
  const site = inventoryOf(
    { node: { roles: ["control-plane", "worker"] } },
    { web, releases: { app } },
  );
  expect(site.releases[0]!.programs!.map(({ ports }) => ports.map(({ port }) => port))).toEqual([
    [81],
    [80, 82, 9],
  ]);
});
