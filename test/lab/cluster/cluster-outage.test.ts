/**
 * What serves a whole cluster is broken on more hosts than it can spare, so the cluster does not
 * answer. The preview shows what is broken and that the cluster is unavailable; one `up` repairs it
 * all, from the mesh to the web app.
 *
 * Not proved here: a majority of hosts lost with their disks.
 */
import { beforeAll, expect, test } from "vitest";
import { nodes, served } from "../support/served";
import { LabSite } from "../support/site";

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});

const rows = async () => (await site.preview()).map(({ kind, name }) => `${kind} ${name}`);

/** Runs `up`, then expects an empty preview within a minute, and the web app to respond. */
async function mended(): Promise<void> {
  await site.up();
  await site.quiet(60);
  await served(site);
}

// Broken by: a read of Ceph that fails while its monitors are separated, and with it the run that
// would reconnect them.
test("the mesh is down on two of three hosts", async () => {
  for (const node of ["node1", "node2"]) await site.on(node, "ip link set wg0 down");
  await site.on("workstation", "sleep 20");
  const shown = await rows();
  for (const node of ["node1", "node2"])
    expect(shown).toContain(`croft:mesh:MeshInterface mesh-${node}`);
  expect(shown).toContain("croft:storage:CephCluster storage");
  expect(shown).not.toContain("croft:storage:CephFilesystem storage-home");
  await mended();
});

// Broken by: waiting until the first control plane is healthy, which it cannot be before the second
// one is.
test("etcd and the API server are missing on every control plane", async () => {
  const remove =
    "rm /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/manifests/kube-apiserver.yaml";
  for (const node of nodes) await site.on(node, remove);
  await site.on("workstation", "sleep 30");
  const shown = await rows();
  for (const node of nodes)
    expect(shown).toContain(`croft:kubernetes:ControlPlane kubernetes-${node}`);
  expect(shown).toContain("croft:releases:ReleaseObjects releases-visits");
  await mended();
});
