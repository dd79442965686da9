/**
 * One `pulumi up` recovers three control planes whose certificates have expired, and recreates no
 * etcd member. The certificates are issued with a validity of seconds, since the hosts share the
 * workstation's clock.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { kubernetes, raiseOwnSite } from "../support/own-site";
import { LabSite } from "../support/site";

const stack = "expired";
const planes = ["node1", "node2", "node3"];
const nodes = [...planes, "worker"];
const kubectl = "kubectl --kubeconfig /etc/kubernetes/admin.conf";

let site: LabSite;
let members: string[];
beforeAll(async () => {
  const roles = Object.fromEntries(planes.map((name) => [name, ["control-plane"]]));
  site = await raiseOwnSite(
    stack,
    { gate: ["load-balancer"], ...roles, worker: ["worker"] },
    { kubernetes },
  );
  members = await memberIds();
  expect(members).toHaveLength(3);
});
afterAll(() => LabSite.remove(stack));

async function memberIds(): Promise<string[]> {
  const list = await site.on(
    "node1",
    `cd /etc/kubernetes/pki/etcd; curl -sf --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key \\
       -d {} https://localhost:2379/v3/cluster/member/list`,
  );
  return [...(list.match(/"ID":"\d+"/g) ?? [])].sort();
}

/** Reissues all of kubeadm's certificates on a control plane. */
const reissue = (host: string, validity: string) =>
  site.on(
    host,
    `set -e
     sed 's/^certificateValidityPeriod:.*/certificateValidityPeriod: ${validity}/' /var/lib/croft/kubernetes/kubeadm.yaml >/run/short.yaml
     kubeadm certs renew all --config /run/short.yaml
     sleep 2`,
  );

/** Stops the kubelet, which would renew it, and gives it a certificate that has expired. */
async function expireKubelet(host: string): Promise<void> {
  const file = "/var/lib/kubelet/pki/kubelet-client-current.pem";
  const request = await site.on(
    host,
    `systemctl stop kubelet; openssl x509 -x509toreq -in ${file} -key ${file}`,
  );
  const expired = await site.on(
    "node1",
    `cd /etc/kubernetes/pki; echo '${request}' | openssl x509 -req -CA ca.crt -CAkey ca.key -days 0`,
  );
  await site.on(
    host,
    `key=$(openssl pkey -in ${file}); printf '%s%s\\n' '${expired}' "$key" >${file}`,
  );
}

async function powerCycle(...hosts: readonly string[]): Promise<void> {
  await site.lab("fault", "crash", ...hosts);
  await site.lab("fault", "start", ...hosts);
}

async function expectRecovery(renewed: readonly string[]): Promise<void> {
  const due = (await site.preview()).filter(({ fields }) => fields.includes("certificates"));
  expect(due.map(({ name }) => name).sort()).toEqual(renewed.map((host) => `kubernetes-${host}`));
  await site.up();
  expect(await site.preview()).toEqual([]);
  expect(await memberIds()).toEqual(members);
  for (const host of planes)
    await site.on(
      host,
      `cd /etc/kubernetes/pki; for f in *.crt etcd/*.crt; do openssl x509 -checkend ${400 * 86_400} -in $f || exit; done`,
    );
  await site.on("node3", `${kubectl} wait --for condition=Ready nodes --all`);
}

// Broken by: restarting the first member while its peers' certificates are still expired.
test("all have expired while the cluster runs", async () => {
  await Promise.all(planes.map((host) => reissue(host, "1s")));
  await expectRecovery(planes);
});

// Broken by: refusing to restart the first, because the second is down and has its turn later.
test("the first is about to expire, and the second has expired and rebooted", async () => {
  await Promise.all([reissue("node1", "240h"), reissue("node2", "1s")]);
  await powerCycle("node2");
  await expectRecovery(["node1", "node2"]);
});

test("all have expired while the cluster was switched off, and so have the kubelets'", async () => {
  await Promise.all(planes.map((host) => reissue(host, "1s")));
  await Promise.all(nodes.map(expireKubelet));
  await powerCycle(...nodes);
  await expectRecovery(nodes);
});
