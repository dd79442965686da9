/**
 * The storage layer of the lab's graph. What the resources do on hosts is tested with their kinds.
 */
import { expect, test } from "vitest";
import { ancestors, difference } from "../../support/graph";
import type { Recorded } from "../../support/record";
import { type Document, labWithWorker, recordingOf, stackDocument } from "../../support/stacks";

const graphOf = async (document: Document) => (await recordingOf(document)).resources;

let lab: Promise<readonly Recorded[]> | undefined;
/** The lab's unchanged graph, recorded once: the tests only read it. */
const labGraph = () => (lab ??= graphOf(stackDocument("lab")));

const ours = (resources: readonly Recorded[]) =>
  resources.filter((r) => /:(CephStorage|StorageHost|SharedFilesystem) /.test(r.parent));

const names = (resources: readonly Recorded[]) =>
  resources.map((r) => `${r.type} ${r.name}`).sort();

test("children of the lab's storage", async () => {
  const perHost = (host: string) => [
    `croft:host:Artifact storage-${host}`,
    `croft:host:AuthorizedKey storage-${host}`,
    `croft:host:Files storage-${host}`,
    `croft:storage:CephHost storage-${host}`,
    `croft:storage:CephImage storage-${host}`,
    `croft:storage:CephMount storage-home-${host}`,
    `croft:storage:CephOsd storage-${host}.croft-${host}-disk0`,
    `croft:storage:StorageHost storage-${host}`,
  ];
  expect(names(ours(await labGraph()))).toEqual(
    [
      ...["node1", "node2", "node3"].flatMap(perHost),
      "croft:storage:CephClient storage-croft_fencing",
      "croft:storage:Fencing storage-fencing",
      "croft:storage:CephClient storage-home",
      "croft:storage:CephCluster storage",
      "croft:storage:CephDirectory storage-home-visits",
      "croft:storage:CephFilesystem storage-home",
      "croft:storage:CephHealth storage",
      "croft:storage:CephRemount storage-home",
      "croft:storage:CephService storage-mds.home",
      "croft:storage:CephService storage-mgr",
      "croft:storage:CephService storage-mon",
      "croft:storage:SharedFilesystem storage-home",
      "tls:index/privateKey:PrivateKey storage-client",
      "tls:index/privateKey:PrivateKey storage-orchestrator",
    ].sort(),
  );
});

// Broken by: one key for all peers, which could not be revoked for a single one, or an output that
// shows it.
test("a roaming peer that mounts the filesystem has its own Ceph client", async () => {
  const { storage, ...rest } = stackDocument("lab");
  const filesystem = { ...(storage as { filesystem: object }).filesystem, peers: ["laptop"] };
  const recording = await recordingOf({ ...rest, storage: { ...(storage as object), filesystem } });
  const found = difference(await labGraph(), recording.resources);
  expect([found.added.sort(), found.removed, found.changed]).toEqual([
    [
      "croft:storage:CephClient storage-home.laptop",
      "tls:index/privateKey:PrivateKey storage-client-laptop",
    ],
    [],
    {},
  ]);
  const client = recording.lookUp("croft:storage:CephClient", "storage-home.laptop");
  expect(client.secrets).toEqual(["key"]);
  expect(client.inputs["key"]).not.toBe(
    recording.lookUp("croft:storage:CephClient", "storage-home").inputs["key"],
  );
  expect(recording.secretOutputs).toContain("roamingCeph");
  const { laptop } = recording.outputs["roamingCeph"] as Record<string, Record<string, string>>;
  expect(Object.keys(laptop!)).toEqual(["ceph.conf", "ceph.client.home.laptop.keyring"]);
  expect(laptop!["ceph.conf"]).toContain("mon_host = 10.66.0.11,10.66.0.12,10.66.0.13\n");
});

// Broken by: adding hosts in a `map`, each depending only on the cluster.
test("no two storage hosts are added or removed at once", async () => {
  const resources = await labGraph();
  const before = ancestors(resources);
  const joined = ["node1", "node2", "node3"].map((h) => `croft:storage:CephHost storage-${h}`);
  for (const [i, host] of joined.entries())
    for (const earlier of joined.slice(0, i)) expect(before.get(host)).toContain(earlier);
});

// Broken by: leaving these edges to the cluster, which stays when one host leaves. The engine would
// then remove the orchestrator's key and cephadm first.
test("what a storage host needs outlasts its membership", async () => {
  const host = (await labGraph()).find(
    (r) => r.type === "croft:storage:CephHost" && r.name === "storage-node3",
  );
  expect(host?.dependsOn).toEqual(
    expect.arrayContaining([
      "croft:host:Artifact storage-node3",
      "croft:host:AuthorizedKey storage-node3",
      "croft:mesh:MeshPeer mesh-node1",
      "croft:mesh:MeshPeer mesh-node3",
    ]),
  );
});

// Broken by: omitting an edge. Without any of these, a fresh site would fail or hang.
test.each([
  ["croft:storage:CephCluster storage", "croft:storage:CephImage storage-node3"],
  ["croft:storage:CephCluster storage", "croft:host:AuthorizedKey storage-node2"],
  ["croft:storage:CephCluster storage", "croft:mesh:MeshPeer mesh-node1"],
  ["croft:storage:CephImage storage-node1", "croft:host:Files storage-node1"],
  ["croft:storage:CephOsd storage-node1.croft-node1-disk0", "croft:storage:CephHost storage-node3"],
  ["croft:storage:CephFilesystem storage-home", "croft:storage:CephService storage-mds.home"],
  [
    "croft:storage:CephFilesystem storage-home",
    "croft:storage:CephOsd storage-node2.croft-node2-disk0",
  ],
  ["croft:storage:CephHealth storage", "croft:storage:CephFilesystem storage-home"],
  ["croft:storage:CephMount storage-home-node2", "croft:storage:CephHealth storage"],
  ["croft:storage:CephMount storage-home-node2", "croft:storage:CephClient storage-home"],
  ["croft:storage:CephDirectory storage-home-visits", "croft:storage:CephMount storage-home-node3"],
  [
    "kubernetes:helm.sh/v3:Release releases-visits",
    "croft:storage:CephDirectory storage-home-visits",
  ],
])("%s waits for %s", async (later, earlier) => {
  const before = ancestors(await labGraph());
  const waiting = [...before.keys()].find((name) => name.startsWith(later));
  expect(before.get(waiting ?? later)).toContain(earlier);
});

test("the orchestrator's private key and the clients' keys are the only secrets", async () => {
  const resources = ours(await labGraph());
  const secret = resources.filter((r) => r.secrets.length > 0 && !r.type.startsWith("tls:"));
  expect(Object.fromEntries(secret.map((r) => [`${r.type} ${r.name}`, r.secrets]))).toEqual({
    "croft:storage:CephCluster storage": ["sshPrivateKey"],
    "croft:storage:CephClient storage-croft_fencing": ["key"],
    "croft:storage:CephClient storage-home": ["key"],
    "croft:storage:CephMount storage-home-node1": ["fencingKey", "key"],
    "croft:storage:CephMount storage-home-node2": ["fencingKey", "key"],
    "croft:storage:CephMount storage-home-node3": ["fencingKey", "key"],
  });
});

// Broken by: using the local address, which may change, or a name that the mesh does not know.
test("Ceph knows its hosts by their mesh addresses", async () => {
  const document = stackDocument("lab");
  const resources = ours(await labGraph());
  const hosts = resources.filter((r) => r.type === "croft:storage:CephHost");
  expect(hosts.map((r) => r.inputs["address"])).toEqual(["10.66.0.11", "10.66.0.12", "10.66.0.13"]);
  document.hosts["node2"]!["address"] = "10.77.0.99";
  const moved = difference(resources, ours(await graphOf(document)));
  const touched = Object.values(moved.changed).flat();
  expect([moved.added, moved.removed]).toEqual([[], []]);
  expect([...new Set(touched)].sort()).toEqual([
    "access",
    "controlPlanes",
    "fencing",
    "hosts[1].address",
    "members",
  ]);
});

// Broken by: keeping all mounts or all clients in one resource.
test("one more worker adds its own mount and changes no other host's", async () => {
  const found = difference(ours(await labGraph()), ours(await graphOf(labWithWorker())));
  expect(found).toEqual({
    added: ["croft:storage:CephMount storage-home-node4"],
    removed: [],
    // Any host that mounts the filesystem can create a directory. Which hosts do is never shown as
    // a difference.
    changed: {
      "croft:storage:CephDirectory storage-home-visits": ["members"],
      "croft:storage:CephRemount storage-home": ["hosts[3]", "nodes"],
    },
    edges: {
      "croft:storage:CephRemount storage-home": [
        "+ croft:kubernetes:Worker kubernetes-node4",
        "+ croft:storage:CephMount storage-home-node4",
      ],
      "croft:storage:CephDirectory storage-home-visits": [
        "+ croft:storage:CephMount storage-home-node4",
      ],
    },
  });
});
