/**
 * Object storage: where its gateways are, and its pools. That Ceph accepts the commands is shown in
 * test/lab/storage/object-storage.
 */
import { expect, test } from "vitest";
import { planHost } from "#components/host/plan";
import { planListeners } from "#components/loadbalancer/plan";
import { layers } from "#components/layers";
import { kind as store, storeCommands } from "#components/storage/kinds/ceph-object-store/kind";
import {
  hostsRunning,
  liveSpecification,
} from "#components/storage/kinds/ceph-service/reconfiguration";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { parseFacts } from "#components/storage/live/parse-facts";
import { gatewayHosts, objectPools, objectsUrl } from "#components/storage/objects";
import { planStorage } from "#components/storage/plan";
import { renderSpecification } from "#components/storage/render";
import type { Host, Site } from "#inventory/site";
import { ancestors, difference } from "../../support/graph";
import { host, smallSite } from "../../support/site";
import { recordingOf, stackDocument } from "../../support/stacks";
import { access, FakeSession } from "../kubernetes/fake-session";
import { facts, withGateways } from "./golden-cluster";

const stores = ["nas1", "nas2", "nas3"].map((name, n) => host(name, 31 + n, ["storage"]));

function siteWith(hosts: readonly Host[], changes: Partial<Site> = {}): Site {
  const filesystem = { name: "home", mountPoint: "/srv/home", directories: {}, peers: [] };
  const objects = { users: ["photos"] };
  const storage = { version: "20.2.4", replicas: 3, filesystem, objects, erase: [] };
  return smallSite({ hosts, storage, releases: [], ...changes });
}

const small = siteWith([...smallSite().hosts, ...stores]);
const [gate1, gate2] = small.hosts as [Host, Host];

test("two storage hosts have a gateway, with memory for it, behind every balancer", () => {
  expect(gatewayHosts(small).map(({ name }) => name)).toEqual(["nas1", "nas2"]);
  const memory = stores.map((host) => planHost(layers, small, host).minimumMemoryMiB);
  expect(memory[0]! - memory[2]!).toBe(128);
  expect(planListeners(small, gate1).find(({ name }) => name === "objects")).toEqual({
    name: "objects",
    port: 7480,
    traffic: "objects",
    servers: [
      { name: "nas1", address: "10.9.8.31", port: 7480 },
      { name: "nas2", address: "10.9.8.32", port: 7480 },
    ],
  });
});

test("buckets can be created in any region", () =>
  expect(planStorage(small)!.config["global/rgw_relaxed_region_enforcement"]).toBe("true"));

// Broken by: a balancer that takes the port on which the gateway of the same host listens.
test("a balancer with a gateway of its own leaves the port to that", () => {
  const both = { ...stores[0]!, roles: ["load-balancer", "storage"] as const };
  const names = (host: Host) => planListeners(siteWith([both, ...stores.slice(1)]), host);
  expect(names(both).filter(({ name }) => name === "objects")).toEqual([]);
});

test("the firewall of a host that faces the internet keeps the port closed", () => {
  const away = { ...gate1, facing: "internet" as const };
  expect(planHost(layers, siteWith([away, ...stores]), away).firewall!.tcp).not.toContain(7480);
});

test.each<[string, Site, string]>([
  ["the first balancer", small, "http://192.0.2.11:7480"],
  [
    "the virtual IP of the balancers",
    siteWith(small.hosts, { kubernetes: { ...small.kubernetes!, address: "192.0.2.5" } }),
    "http://192.0.2.5:7480",
  ],
  [
    "a gateway, if all balancers face the internet",
    siteWith([{ ...gate1, facing: "internet" }, { ...gate2, facing: "internet" }, ...stores]),
    "http://192.0.2.31:7480",
  ],
  [
    "a gateway in the mesh, if nothing is at home",
    siteWith(stores.map((host) => ({ ...host, facing: "internet" }))),
    "http://10.9.8.31:7480",
  ],
])("S3 clients are given %s", (_, site, url) => expect(objectsUrl(site)).toBe(url));

// The expected text is what `ceph orch ls --export` makes of it: RGWSpec.to_json leaves out what is
// not set.
test("the gateways' specification, also as a later version prints it", () => {
  const text = renderSpecification({ service: "rgw.objects", hosts: ["nas1"], port: 7480 });
  expect(text).toBe(
    "service_type: rgw\nservice_id: objects\nservice_name: rgw.objects\nplacement:\n  hosts:\n  - nas1\nspec:\n  rgw_frontend_port: 7480\n",
  );
  const live = {
    service_type: "rgw",
    service_id: "objects",
    service_name: "rgw.objects",
    placement: { hosts: ["nas1"] },
  };
  const spec = { rgw_frontend_port: 7480, rgw_exit_timeout_secs: 120 };
  expect(liveSpecification(text, { ...live, spec })).toBe(text);
  expect(liveSpecification(text, { ...live, spec: { ...spec, rgw_frontend_port: 80 } })).toContain(
    "rgw_frontend_port: 80\n",
  );
});

test("the monitors know which gateways run", () => {
  const seen = parseFacts(withGateways);
  expect(hostsRunning(seen, "rgw.objects")).toEqual(["node1", "node2"]);
  expect(hostsRunning(seen, "rgw.other")).toEqual([]);
  expect(hostsRunning({ ...seen, clients: {} }, "rgw.objects")[0]).toBe(
    "node1 (rgw.objects.node1.aaaaaa: unknown to the monitors)",
  );
  expect(hostsRunning(facts, "rgw.objects")).toEqual([]);
});

const pool = { copies: 3, minimum: 2 };
const declaredStore = {
  members: [access("node1")],
  store: "objects",
  pools: { "default.rgw.log": pool },
  failureDomains: { "default.rgw.log": "host" },
  quotas: {},
  settings: {},
  erase: false,
};

test("missing pools are created for gateways, and only differences are changed", () => {
  expect(storeCommands(declaredStore, facts).map(({ command }) => command)).toEqual([
    {
      prefix: "osd pool create",
      pool: "default.rgw.log",
      pg_num: 8,
      pg_num_min: 8,
      size: 3,
      yes_i_really_mean_it: true,
    },
    {
      prefix: "osd pool application enable",
      pool: "default.rgw.log",
      app: "rgw",
      yes_i_really_mean_it: true,
    },
    { prefix: "osd pool set", pool: "default.rgw.log", var: "size", val: "3" },
    { prefix: "osd pool set", pool: "default.rgw.log", var: "min_size", val: "2" },
    { prefix: "osd pool set", pool: "default.rgw.log", var: "crush_rule", val: "replicated_rule" },
  ]);
  const made = {
    ...facts.pools[0]!,
    name: "default.rgw.log",
    size: 3,
    minSize: 2,
    failureDomain: "host",
    uses: { rgw: {} },
  };
  const commandsFor = (changes: object) =>
    storeCommands(declaredStore, { ...facts, pools: [{ ...made, ...changes }] });
  expect(commandsFor({})).toEqual([]);
  expect(commandsFor({ size: 2, uses: {} }).map(({ command }) => command.prefix)).toEqual([
    "osd pool application enable",
    "osd pool set",
  ]);
});

test("pools are not deleted unless storage.erase allows it", async () => {
  clearClusterCache();
  const session = new FakeSession({ node1: { stdout: withGateways } });
  await expect(store.delete(session, declaredStore)).rejects.toThrow("storage.erase");
  expect(session.ran).toEqual([]);
});

test("the lab with object storage: what is added, and in which order", async () => {
  const document = stackDocument("lab");
  const before = await recordingOf(document);
  const storage = { ...(document["storage"] as object), objects: { users: ["photos"] } };
  const { hosts, ...rest } = document;
  const recording = await recordingOf({ hosts, ...rest, storage });
  const found = difference(before.resources, recording.resources);
  expect(found.added.sort()).toEqual([
    "croft:loadbalancer:Server balancer-gate.objects.node1",
    "croft:loadbalancer:Server balancer-gate.objects.node2",
    "croft:storage:CephObjectStore storage-objects",
    "croft:storage:CephObjectUser storage-objects-photos",
    "croft:storage:CephService storage-objects",
    "croft:storage:ObjectStorage storage-objects",
    "tls:index/privateKey:PrivateKey storage-objects-photos",
  ]);
  const order = ancestors(recording.resources);
  const user = order.get("croft:storage:CephObjectUser storage-objects-photos");
  expect([...user!]).toEqual(
    expect.arrayContaining([
      "croft:storage:CephService storage-objects",
      "croft:storage:CephObjectStore storage-objects",
      "croft:storage:CephOsd storage-node3.croft-node3-disk0",
    ]),
  );
  const made = recording.lookUp("croft:storage:CephObjectUser", "storage-objects-photos");
  expect(made.secrets).toEqual(["accessKey", "secretKey"]);
  const pools = recording.lookUp("croft:storage:CephObjectStore", "storage-objects").inputs[
    "pools"
  ];
  expect(Object.keys(pools as object).sort()).toEqual([...objectPools].sort());
  expect(recording.outputs["objects"]).toBe("http://10.77.0.10:7480");
  expect(recording.secretOutputs).toContain("objectUsers");
});
