/** Where claims and pods go. test/lab/storage/chart-volumes has a cluster bind them. */
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { factsOf } from "#components/releases/charts/facts";
import { postRender } from "#components/releases/charts/post-render";
import { unservedWarnings } from "#components/releases/charts/validate";
import { isForeign } from "#components/releases/kinds/chart-volumes/plan";
import type { Released } from "#components/releases/live/manifest";
import { chartClaims } from "#components/data/volumes/charts";
import type { Site } from "#inventory/site";
import { hostKey, siteOf } from "#test/support/stacks";

const nuc = {
  class: "box",
  address: "192.168.1.11",
  mesh: "10.66.0.1",
  hostKey: hostKey("nuc"),
  roles: ["control-plane", "worker"],
};
const nas = {
  ...nuc,
  address: "192.168.1.12",
  mesh: "10.66.0.2",
  hostKey: hostKey("nas"),
  roles: ["worker"],
};
const volumes = { defaultHost: "nuc" };
const sharedCharts = { ...volumes, localCharts: false };
const nfs = { host: "nuc", directory: "/srv/croft", mountPoint: "/srv/croft" };
const chart = "charts/visits";

function siteWith(sections: object, wiki: object, ...objects: Released[]): Site {
  const inventory = {
    ...{
      site: "home",
      defaults: 2027,
      classes: { box: { architecture: "amd64" } },
      hosts: { nuc, nas },
    },
    ...{
      mesh: { kind: "wireguard", network: "10.66.0.0/24" },
      kubernetes: { version: "v1.36.8", containerd: "2.2.0", parallelReleases: 2 },
    },
    ...{ releases: { wiki }, ...sections },
  };
  const site = siteOf(inventory);
  const rendering = {
    source: { path: "", kubeVersion: "", apiVersions: [] },
    facts: factsOf(objects, [], []),
  };
  return { ...site, releases: site.releases.map((release) => ({ ...release, rendering })) };
}

const object = (kind: string, spec: object): Released => ({
  apiVersion: "v1",
  kind,
  metadata: { name: "data" },
  spec,
});
const claim = (storageClassName?: string) => object("PersistentVolumeClaim", { storageClassName });
const warningsOf = (site: Site) => unservedWarnings(site, site.releases[0]!);

test.each([
  ["two nodes", "nuc", { volumes }, {}, undefined],
  ["a named host and disk", "nas:/mnt/big", {}, { host: "nas", disk: "/mnt/big" }, undefined],
  ["an empty class", "nuc", { volumes }, {}, ""],
  ["the class that the warning advises", "nuc", { volumes }, {}, "shared"],
  ["one node", "nuc", { volumes, hosts: { nuc } }, {}, undefined],
  [
    "one node without `localCharts`",
    "shared storage",
    { volumes: sharedCharts, hosts: { nuc } },
    {},
    undefined,
  ],
  ["NFS without `localCharts`", "shared storage", { volumes: sharedCharts, nfs }, {}, undefined],
])("with %s, a chart's claim is on %s", (_, location, sections, release, className) => {
  const site = siteWith(sections, { chart, ...release }, claim(className));
  expect([chartClaims(site)[0]!.location, warningsOf(site)]).toEqual([location, []]);
});

test("without `localCharts`, a claim is left to the default StorageClass of a release", () => {
  const annotations = { "storageclass.kubernetes.io/is-default-class": "true" };
  const site = siteWith({ volumes: sharedCharts }, { chart }, claim(), {
    ...object("StorageClass", {}),
    metadata: { name: "own", annotations },
  });
  expect([chartClaims(site)[0]!.location, warningsOf(site)]).toEqual([undefined, []]);
});

test("a claim that is bound to somebody else's volume is never deleted", () => {
  const boundTo = (volumeName: string) => ({
    claim: { metadata: { name: "data", uid: "1" }, spec: { volumeName } },
    volumes: [],
  });
  expect(["by-hand", "croft-local.nas.wiki.data"].map(boundTo).map(isForeign)).toEqual([
    true,
    false,
  ]);
});

test.each([
  ["add `host: nuc` to the release", {}, claim()],
  ['the StorageClass "attic"; set its class to shared', { volumes }, claim("attic")],
  ['the StorageClass ""; set its class to shared', { volumes: sharedCharts, nfs }, claim("")],
])("a claim that nothing serves gets a warning: %s", (text, sections, object) =>
  expect(warningsOf(siteWith(sections, { chart }, object))).toEqual([
    expect.stringContaining(text),
  ]),
);

test("so does a LoadBalancer Service, until the advice is followed", () => {
  const service = object("Service", { type: "LoadBalancer" });
  const [, line] = /`(serviceAddresses.*?)`/.exec(
    warningsOf(siteWith({}, { chart }, service))[0]!,
  )!;
  const kubernetes = {
    version: "v1.36.8",
    containerd: "2.2.0",
    parallelReleases: 2,
    ...(parse(line!) as object),
  };
  expect(warningsOf(siteWith({ kubernetes }, { chart }, service))).toEqual([]);
});

const image = "mariadb:11.8";

test.each([
  ["nsa is not a host with the role worker", {}, { chart, host: "nsa" }],
  ["/mnt/big is a disk of one worker", {}, { chart, disk: "/mnt/big" }],
  ["needs the rendered chart", {}, { chart, host: "nas", prerender: false }],
  ["belongs to a volume", { volumes }, { image, disk: "/mnt/big" }],
  [
    "is for a local volume",
    { nfs },
    { image, volumes: { "/a": { size: "1Gi", disk: "/mnt/big" } } },
  ],
  ["is on the shared filesystem", { volumes, nfs }, { chart, disk: "/srv/croft/big" }],
  ["has no effect without", { volumes: { localCharts: true } }, { image }],
  [
    "is too new for this Croft; upgrade Croft",
    { kubernetes: { version: "v1.100.0", containerd: "2.2.0", parallelReleases: 2 } },
    { image },
  ],
])("it is a fault: %s", (text, sections, release) =>
  expect(() => siteWith(sections, release)).toThrow(text),
);

test("a container without a host runs beside the release's volume", () => {
  const programs = {
    app: { image },
    db: { image, host: "nas", volumes: { "/a": "1Gi" } },
    own: { image, host: "nuc" },
  };
  const [release] = siteWith({ volumes }, { programs }).releases;
  expect(release!.programs!.map((container) => container.host)).toEqual(["nas", "nas", "nuc"]);
});

test.each([
  [{}, { nodeSelector: { "kubernetes.io/hostname": "nuc" } }],
  [{ nodeSelector: { gpu: "yes" } }, {}],
  [{ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{}] } } }, {}],
])("a chart's pod with %j gets %j, and its pin", (own, added) => {
  const workload = (spec: object) =>
    object("Deployment", { template: { spec: { ...own, ...spec } } });
  const manifest = stringify(workload({ containers: [{ image }] }), { version: "1.1" });
  expect(parse(postRender(manifest, { pins: { [image]: "pinned" }, host: "nuc" }))).toEqual(
    workload({ containers: [{ image: "pinned" }], ...added }),
  );
});
