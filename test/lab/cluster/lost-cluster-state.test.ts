/**
 * The cluster loses a part that the host cannot repair by itself: etcd's data, its place among
 * etcd's members, its Node object, or all of it. The preview shows it, one `up` repairs it, and the
 * host takes new pods afterwards.
 *
 * Not proved here: that the others serve meanwhile, and a disk that loses acknowledged writes.
 */
import { beforeAll, expect, test } from "vitest";
import { LabSite } from "../support/site";

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});

const lacks = async (node: string) =>
  (await site.preview()).find(
    (step) => step.kind === "croft:kubernetes:ControlPlane" && step.name === `kubernetes-${node}`,
  );

/**
 * Runs `up`, then expects an empty preview, and a pod of the web app that starts on the node and
 * answers there.
 */
async function mended(node: string): Promise<void> {
  await site.up();
  await site.quiet(300);
  const pods = `kubectl -n visits get pods --field-selector spec.nodeName=${node} -o name`;
  await site.on("workstation", `for pod in $(${pods}); do kubectl -n visits delete $pod; done`);
  await site.on("workstation", "kubectl -n visits rollout status deployment --timeout=120s");
  await site.on(node, "curl -sSf -m 5 -o /dev/null http://$(hostname):30080/");
}

const etcd = (order: string) =>
  `cd /etc/kubernetes/pki/etcd && curl -sSf --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key ${order}`;

// Broken by: restarting the kubelet and waiting. An etcd whose log is shorter than the others know
// exits at once.
test("a control plane that has lost etcd's data", async () => {
  await site.on(
    "node2",
    "rm -rf /var/lib/etcd/member; crictl --timeout 60s stop $(crictl ps -q --name '^etcd$') >/dev/null; sleep 10",
  );
  expect((await lacks("node2"))?.fields).toContain("membership");
  await mended("node2");
});

test("a control plane whose member somebody has removed from etcd", async () => {
  const list = await site.on(
    "node1",
    etcd("-d '{}' https://localhost:2379/v3/cluster/member/list"),
  );
  const { members } = JSON.parse(list) as { members: { ID: string; name: string }[] };
  const { ID } = members.find(({ name }) => name === "node3")!;
  const remove = `-d '{"ID":"${ID}"}' https://localhost:2379/v3/cluster/member/remove`;
  await site.on("node1", `${etcd(remove)}; sleep 10`);
  expect((await lacks("node3"))?.fields).toContain("membership");
  await mended("node3");
});

test.each([
  // Broken by: keeping the bridge of the node's former network, with which no new pod starts
  // although the node is Ready.
  ["a node whose object is deleted", "node2", "workstation", "kubectl delete node node2; sleep 60"],
  // Broken by: taking a host without its files for one that was never a member, or trusting only
  // the member's record.
  [
    "a control plane on which somebody has run kubeadm reset",
    "node3",
    "node3",
    "PATH=/usr/local/bin:$PATH kubeadm reset --force >/dev/null 2>&1; sleep 5",
  ],
])("%s", async (_, node, where, command) => {
  await site.on(where, command);
  expect((await lacks(node))?.fields).toContain("membership");
  await mended(node);
});
