import { expect, test } from "vitest";
import { stringify } from "yaml";
import { statedIn } from "../../artifacts/stated";
import { layers } from "../../components/layers";
import { expandDefaults } from "../../inventory/default-flags";
import { pathText } from "../../inventory/fault";
import { examine, readSite } from "../../inventory/read";
import { type Document, hostKey, siteOf } from "../support/stacks";
import { twinOverlay } from "../support/twin-overlay";

const host = (name: string, number: number, roles: string[]) => ({
  class: "pc",
  address: `192.168.1.${number}`,
  mesh: `10.66.0.${number}`,
  hostKey: hostKey(name),
  roles,
});
const bare: Document = {
  site: "home",
  classes: { pc: { architecture: "amd64" } },
  hosts: { nuc: host("nuc", 11, []) },
  mesh: { kind: "wireguard", network: "10.66.0.0/24" },
};
const sections = {
  kubernetes: { version: "v1.36.8" },
  web: { domain: "home.internal", certificates: "own" },
  volumes: { defaultHost: "nuc" },
  backups: { to: "nas:/srv/backups" },
};
const older: Document = {
  ...bare,
  hosts: { nuc: host("nuc", 11, ["control-plane", "worker"]), nas: host("nas", 12, ["worker"]) },
  ...sections,
  releases: {
    wiki: {
      page: { name: "wiki", port: 80 },
      programs: { wiki: { image: "wiki:1" }, db: { image: "db:1", volumes: { "/data": "1Gi" } } },
    },
  },
};
const current = { ...older, defaults: 2027 };
const withDnsProvider = {
  ...current,
  web: { domain: "example.org", certificates: "letsencrypt", dnsProvider: "cloudflare" },
};

const addedTo = (inventory: unknown) =>
  expandDefaults(inventory).added.map(([path]) => pathText(path));
const textsOf = (document: object) => ({
  inventory: { file: "home.yaml", text: stringify(document) },
});

// Sites rely on this: the expectation must not follow an edit of the table.
test("`defaults: 2027` means the flags that `init` of Croft 0.4.0 has written, and nothing else", () => {
  const written = {
    ...older,
    firewall: true,
    kubernetes: {
      ...sections.kubernetes,
      hardened: true,
      networkPolicies: true,
      chartPolicies: true,
      kubeletConfig: { seccompDefault: true },
    },
    web: {
      ...sections.web,
      from: "home",
      startPage: true,
      chartIngresses: true,
      chartLogins: true,
    },
    volumes: { ...sections.volumes, localCharts: true, colocate: true },
    backups: { ...sections.backups, allReleases: true },
  };
  expect(expandDefaults(current).value).toEqual({ ...written, defaults: 2027 });
  expect(siteOf(current)).toEqual(siteOf(written));
  expect(statedIn(current)).toEqual(statedIn(written));
});

test("an inventory without the line gets no flag", () =>
  expect(expandDefaults(older)).toEqual({ value: older, added: [] }));

test("it adds no section", () =>
  expect(addedTo({ ...bare, defaults: 2027 })).toEqual(["firewall"]));

test.each<[string, object, string[]]>([
  ["firewall: false", { firewall: false }, ["firewall"]],
  [
    "networkPolicies: false",
    { kubernetes: { ...sections.kubernetes, networkPolicies: false } },
    ["kubernetes.networkPolicies", "kubernetes.chartPolicies"],
  ],
  [
    "seccompDefault: false",
    { kubernetes: { ...sections.kubernetes, kubeletConfig: { seccompDefault: false } } },
    ["kubernetes.kubeletConfig.seccompDefault"],
  ],
  [
    "chartIngresses: false",
    { web: { ...sections.web, chartIngresses: false } },
    ["web.chartIngresses", "web.chartLogins"],
  ],
  ["a dnsProvider", { web: withDnsProvider.web }, ["web.startPage"]],
  [
    "no defaultHost",
    { volumes: {}, nfs: { host: "nuc", directory: "/srv/share", mountPoint: "/srv/home" } },
    ["volumes.localCharts", "volumes.colocate"],
  ],
])("with %s, it leaves out what is written or invalid, and causes no warning", (_, edit, left) => {
  const document = { ...current, ...edit };
  expect(addedTo(document)).toEqual(addedTo(current).filter((field) => !left.includes(field)));
  const { faults, warnings } = examine(layers, textsOf(document));
  expect([faults, warnings]).toEqual([[], []]);
});

test("the owner's other options of the kubelet stay", () => {
  const kubernetes = { ...sections.kubernetes, kubeletConfig: { maxPods: 200 } };
  expect(siteOf({ ...current, kubernetes }).kubernetes?.kubeletConfig).toEqual({
    maxPods: 200,
    seccompDefault: true,
  });
});

test("an overlay's field wins too", () => {
  const overlay = { file: "away.yaml", text: "firewall: false" };
  expect(readSite(layers, { ...textsOf(current), overlay }).firewall).toBe(false);
});

// Broken by: expanding the twin's inventory, from which the provider is removed, without a decision.
test("a twin has no start page if its site has none", () => {
  const overlay = { file: "twin.yaml", text: twinOverlay(stringify(withDnsProvider)) };
  expect(readSite(layers, { ...textsOf(withDnsProvider), overlay }).web).not.toHaveProperty(
    "startPage",
  );
});

test.each([
  [2028, "must be 2027"],
  [true, "must be 2027"],
  ["2027", "must be an integer; remove the quotes"],
])("`defaults: %j` is one fault", (defaults, reason) =>
  expect(examine(layers, textsOf({ ...older, defaults })).faults).toMatchObject([
    { path: "defaults", reason },
  ]),
);

test("a section that is no mapping is reported as it was written", () => {
  const kubernetes = { ...sections.kubernetes, kubeletConfig: "strict" };
  const { faults } = examine(layers, textsOf({ ...current, kubernetes, backups: "nas" }));
  expect(faults.map(({ path }) => path)).toEqual(["kubernetes.kubeletConfig", "backups"]);
});
