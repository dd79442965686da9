import { expect } from "vitest";
import type { LabSite } from "./site";

/** Runs kubectl on a control plane, against its own API server. */
export const kubectlOn = (site: LabSite, host: string, text: string) =>
  site.on(
    host,
    `kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://localhost:6443 --tls-server-name kubernetes ${text}`,
  );

/** The bytes that etcd has for each Secret, by "NAMESPACE/NAME". */
export async function storedSecrets(site: LabSite, host: string): Promise<Record<string, string>> {
  const range = { key: btoa("/registry/secrets/"), range_end: btoa("/registry/secrets0") };
  const answer = await site.on(
    host,
    `cd /etc/kubernetes/pki/etcd; curl -sf --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key \\
       -d '${JSON.stringify(range)}' https://localhost:2379/v3/kv/range`,
  );
  const { kvs } = JSON.parse(answer) as { kvs: { key: string; value: string }[] };
  return Object.fromEntries(
    kvs.map(({ key, value }) => [atob(key).replace("/registry/secrets/", ""), atob(value)]),
  );
}

export async function expectAllEncrypted(site: LabSite, host: string): Promise<void> {
  const stored = Object.entries(await storedSecrets(site, host));
  const plain = stored.filter(([, value]) => !value.startsWith("k8s:enc:secretbox:v1:"));
  expect(plain.map(([name]) => name)).toEqual([]);
}

/** The flags of a running process. */
export async function flagsOf(site: LabSite, host: string, name: string) {
  const text = await site.on(host, `tr '\\0' '\\n' </proc/$(pidof ${name})/cmdline`);
  return Object.fromEntries([...text.matchAll(/^--([^=]+)=(.*)/gm)].map(([, a, b]) => [a!, b!]));
}

/** How many pods each node has room for, in the order of their names. */
export const podCapacities = (site: LabSite, host: string) =>
  kubectlOn(site, host, "get nodes -o jsonpath='{.items[*].status.capacity.pods}'");
