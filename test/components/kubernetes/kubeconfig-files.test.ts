/**
 * What a node's kubeconfigs contain, in the texts of kubeadm 1.36.2
 * (`kubeadm init phase kubeconfig`) and of a kubelet that has joined with a token. That the real
 * binaries read them the same way is shown on machines.
 */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { restoreKubeconfigs } from "#components/kubernetes/kinds/control-plane/repairing";
import { activeCluster } from "#components/kubernetes/live/api/kubeconfig";
import {
  kubeconfigFaults,
  kubeconfigStatus,
  renderKubeletConf,
} from "#components/kubernetes/live/node/kubeconfig-files";
import { onNode } from "../../support/scripts";
import { access } from "./fake-session";
import { authority, controlPlaneInputs, nodeInputs } from "./node-inputs";
import { kubeconfigPhase } from "./stand-in-kubeadm";
import { StandInHost } from "./stand-in-host";

const own = "10.66.0.13:6443";
const endpoint = "api.small.internal:6443";
const pem = "/var/lib/kubelet/pki/kubelet-client-current.pem";
const base64 = (text: string) => Buffer.from(text).toString("base64");

const inside = `client-certificate-data: ${base64("certificate")}
    client-key-data: ${base64("the key")}`;

const kubeconfig = (server: string, user: string, credentials = inside) => `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${base64(authority)}
    server: https://${server}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${user}
  name: ${user}@kubernetes
current-context: ${user}@kubernetes
kind: Config
users:
- name: ${user}
  user:
    ${credentials}
`;

const admin = kubeconfig(endpoint, "kubernetes-admin");
const manager = kubeconfig(own, "system:kube-controller-manager");
const scheduler = kubeconfig(own, "system:kube-scheduler");
const servers = {
  "admin.conf": admin,
  "controller-manager.conf": manager,
  "scheduler.conf": scheduler,
};

/** As kubeadm leaves it once the kubelet has its own certificate. */
const kubelet = (server: string) =>
  kubeconfig(
    server,
    "system:node:node3",
    `client-certificate: ${pem}
    client-key: ${pem}`,
  );

type Files = Readonly<Record<string, string>>;

/** What is reported for a host's files: read by the shell script, then judged. */
async function standing(files: Files, server?: string): Promise<string> {
  const below = Object.entries(files).map(([name, text]) => [`etc/${name}`, text]);
  const host = new StandInHost({}, Object.fromEntries(below) as Files);
  const answer = await host.probe(access("node3"), { text: onNode("read_kubeconfigs") });
  expect(answer.stdout + answer.stderr).toBe("");
  expect(JSON.stringify(answer.facts)).not.toContain(base64("the key"));
  expect(JSON.stringify(answer.facts)).not.toContain("open-sesame");
  return kubeconfigStatus(kubeconfigFaults(answer, nodeInputs, server));
}

/**
 * As written by a kubelet that has joined: pkg/kubelet/certificate/bootstrap,
 * writeKubeconfigFromBootstrapping.
 */
const joined = kubelet(endpoint)
  .replaceAll("system:node:node3@kubernetes", "default-context")
  .replaceAll("system:node:node3", "default-auth")
  .replace("    user: default-auth\n", "    namespace: default\n    user: default-auth\n");

test.each<[string, Files, string?]>([
  ["of a control plane", { "kubelet.conf": kubelet(own), ...servers }, own],
  ["of an upgraded control plane", { "kubelet.conf": kubelet(endpoint), ...servers }, own],
  ["of a worker", { "kubelet.conf": joined }],
  ["of a node named token", { "kubelet.conf": kubelet(endpoint).replaceAll("node3", "token") }],
  [
    "of a worker, beside a file that it does not use",
    { "kubelet.conf": joined, "admin.conf": "evil" },
  ],
  // A missing kubeconfig of a server, or one without its certificate, is reported as a missing
  // certificate.
  [
    "of a control plane, without the scheduler's",
    { "kubelet.conf": kubelet(own), "admin.conf": admin, "controller-manager.conf": manager },
    own,
  ],
  [
    "of a control plane, without the scheduler's certificate",
    {
      ...servers,
      "kubelet.conf": kubelet(own),
      "scheduler.conf": scheduler.replace(/^.*client-certificate-data.*\n/m, ""),
    },
    own,
  ],
])("kubeconfigs as made: %s", async (_, files, server) =>
  expect(await standing(files, server)).toBe("as made"),
);

test("kubeconfigs that were not read are as made", () =>
  expect(kubeconfigFaults({ facts: {} }, nodeInputs, own)).toEqual([]));

const path = (key: string) => joined.replace(`${key}: ${pem}`, `${key}: /root/x.pem`);

test.each([
  ["that is missing", "", "is missing or broken"],
  ["that is cut off", joined.slice(0, joined.indexOf("users:")), "is missing or broken"],
  ["of a control plane", kubelet(own), `server https://${own}`],
  ["with another CA", joined.replace(base64(authority), base64("another")), "trusts another CA"],
  ["with another certificate", path("client-certificate"), "uses another certificate"],
  // Broken by: checking only the certificate.
  ["with another key", path("client-key"), "uses another key"],
])("a worker's kubeconfig %s", async (_, text, reason) =>
  expect(await standing({ "kubelet.conf": text })).toBe(`kubelet.conf: ${reason}`),
);

test("every wrong kubeconfig of a control plane is named", async () => {
  const elsewhere = (text: string) => text.replaceAll(own, "192.0.2.66:6443");
  const files = {
    "kubelet.conf": elsewhere(kubelet(own)),
    "admin.conf": admin,
    "controller-manager.conf": elsewhere(manager),
    "scheduler.conf": elsewhere(scheduler),
  };
  expect(await standing(files, own)).toBe(
    "kubelet.conf: server https://192.0.2.66:6443, controller-manager.conf: server https://192.0.2.66:6443, " +
      "scheduler.conf: server https://192.0.2.66:6443",
  );
});

const second = `- cluster:
    insecure-skip-tls-verify: true
    server: https://192.0.2.66:6443
  name: evil
`;
const atServer = (line: string) => scheduler.replace(/^ {4}server: .*$/m, `$&\n    ${line}`);
const atUser = (line: string) => scheduler.replace(/^ {4}client-key-data: .*$/m, `$&\n    ${line}`);

// Broken by: using the first line that looks right, whatever the whole file means.
test.each([
  [
    "a second cluster that its context names",
    scheduler
      .replace("contexts:", `${second}contexts:`)
      .replace("cluster: kubernetes", "cluster: evil"),
    "server https://192.0.2.66:6443",
  ],
  ["a proxy", atServer("proxy-url: http://192.0.2.66:3128"), "adds proxy-url"],
  [
    "TLS verification disabled",
    atServer("insecure-skip-tls-verify: true"),
    "adds insecure-skip-tls-verify",
  ],
  ["a token", atUser("token: open-sesame"), "adds token"],
  ["a password", atUser("password: open-sesame"), "adds password"],
  ["no key", scheduler.replace(/^.*client-key-data.*\n/m, ""), "has no key"],
  [
    "everything on one line",
    `{"users":[{"user":{"token":"open-sesame"}}]}`,
    "is missing or broken",
  ],
])("a scheduler's kubeconfig with %s", async (_, text, reason) => {
  const files = { ...servers, "kubelet.conf": kubelet(own), "scheduler.conf": text };
  expect(await standing(files, own)).toBe(`scheduler.conf: ${reason}`);
});

test("a second cluster that no context uses is no difference", async () => {
  const beside = scheduler.replace("contexts:", `${second}contexts:`);
  const files = { ...servers, "kubelet.conf": kubelet(own), "scheduler.conf": beside };
  expect(await standing(files, own)).toBe("as made");
});

test("a recreated kubelet.conf has the right server and the kubelet's own certificate", async () => {
  const text = renderKubeletConf(nodeInputs, own);
  const { cluster, user } = activeCluster(text);
  expect(cluster["server"]).toBe(`https://${own}`);
  expect(user["client-key"]).toBe(pem);
  expect(await standing({ "kubelet.conf": text }, own)).toBe("as made");
  expect((parse(renderKubeletConf(nodeInputs)) as { kind: string }).kind).toBe("Config");
});

/** A control plane whose scheduler goes through a proxy, with this kubeadm. */
const astray = (kubeadm: string) => {
  const silent = { curl: "exit 7", systemctl: "", crictl: "", sleep: "" };
  return new StandInHost(
    { ...silent, kubeadm },
    {
      "etc/kubelet.conf": kubelet(own),
      "etc/scheduler.conf": atServer("proxy-url: http://192.0.2.66:3128"),
    },
  );
};

// Broken by: removing the old file first. A scheduler that starts in that moment leaves a directory
// in its place.
test("a kubeconfig that leads elsewhere is replaced, and is never missing", async () => {
  const host = astray(`[ -f $host/etc/scheduler.conf ] || exit 1\n${kubeconfigPhase}`);
  await restoreKubeconfigs(host, controlPlaneInputs);
  expect(host.text("etc/scheduler.conf")).toBe("new scheduler\n");
});

// Broken by: removing it before kubeadm has made another. The scheduler would be down, and show a
// missing certificate.
test("a kubeconfig that kubeadm could not recreate stays as it was", async () => {
  const host = astray(`${kubeconfigPhase}\necho no luck >&2; exit 1`);
  await expect(restoreKubeconfigs(host, controlPlaneInputs)).rejects.toThrow("no luck");
  expect(host.text("etc/scheduler.conf")).toContain("proxy-url");
});
