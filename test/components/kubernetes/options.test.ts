/**
 * Hardening and the owner's options. What the real servers make of them is in the lab's
 * cluster/hardening and cluster/cluster-options.
 */
import { expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { renderApiServerFiles } from "#components/kubernetes/hardening";
import { encryptionFaults } from "#components/kubernetes/kinds/control-plane/configuring";
import { kind as encryptedSecrets } from "#components/kubernetes/kinds/encrypted-secrets/kind";
import { kind as worker } from "#components/kubernetes/kinds/worker/kind";
import { type ClusterPlan, planCluster } from "#components/kubernetes/plan";
import { renderKubeadm } from "#components/kubernetes/render-kubeadm";
import { renderKubeletOptions } from "#components/kubernetes/render-kubelet";
import { siteOf, stackDocument } from "../../support/stacks";
import { access, FakeSession } from "./fake-session";
import { controlPlaneInputs, nodeInputs } from "./node-inputs";

const plan = planCluster(siteOf(stackDocument("lab")))!;
const kubeadm = (fields: Partial<ClusterPlan>) =>
  renderKubeadm({ ...plan, ...fields }, plan.controlPlanes[0]!);

// The key is from `openssl kdf -keylen 32 -kdfopt digest:SHA256 -kdfopt key:… -kdfopt info:…
// -binary HKDF`.
// Broken by: any change of the derivation, which would make the Secrets of existing sites
// unreadable.
test("both encryption configurations have the key that is derived from the CA's", () => {
  const files = renderApiServerFiles("the CA's key");
  const providers = (name: string) =>
    (parse(files[name]!) as { resources: { providers: unknown }[] }).resources[0]!.providers;
  const secretbox = {
    secretbox: {
      keys: [{ name: "croft", secret: "hJBuSoPo031/cB2DplzItD5yuZjJiyD+zhPDYhcdrcE=" }],
    },
  };
  expect(providers("encrypting.conf")).toEqual([secretbox, { identity: {} }]);
  expect(providers("decrypting.conf")).toEqual([{ identity: {} }, secretbox]);
});

// Broken by: passing a flag twice, or a value that kubeadm's YAML 1.1 takes for a boolean.
test("a flag of the owner replaces that of hardening, and its value stays a string", () => {
  const text = kubeadm({ apiServerArgs: { "audit-log-maxsize": "10", "oidc-client-id": "on" } });
  const { apiServer } = parseAllDocuments(text, { version: "1.1" })[1]!.toJS() as {
    apiServer: { extraArgs: { name: string }[] };
  };
  expect(apiServer.extraArgs.filter(({ name }) => /maxsize|oidc/.test(name))).toEqual([
    { name: "audit-log-maxsize", value: "10" },
    { name: "oidc-client-id", value: "on" },
  ]);
});

test("the kubelet has a drop-in only if there are options", () => {
  expect(renderKubeletOptions({ ...plan, kubeletConfig: {} })).toBe("");
  expect(renderKubeletOptions({ ...plan, kubeletConfig: { maxPods: 200, providerID: "no" } })).toBe(
    'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: 200\nproviderID: "no"\n',
  );
});

const hardened = { ...controlPlaneInputs, configuration: kubeadm({ hardened: true }) };
const plain = { ...controlPlaneInputs, configuration: kubeadm({ hardened: false }) };
const oneOff = { ...hardened, peers: [access("node1"), access("node2", { offline: true })] };
const refusal =
  "node2 may be unable to decrypt Secrets; run `npx croft up` with `kubernetes.hardened: false` while all control planes are on, and then remove that line";

test.each([
  ["begins to encrypt beside others with the key", hardened, plain, {}, []],
  ["begins to encrypt beside one without the key", hardened, plain, { keyless: "yes" }, [refusal]],
  ["joins beside one without the key", hardened, undefined, { keyless: "yes" }, [refusal]],
  ["begins to encrypt while another is offline", oneOff, plain, {}, [refusal]],
  ["goes on encrypting while another is offline", oneOff, hardened, {}, []],
  ["only gets the key", plain, controlPlaneInputs, { keyless: "yes" }, []],
])("a control plane that %s", async (_, declared, live, node2, faults) => {
  const session = new FakeSession({ node1: {}, node2 });
  expect(await encryptionFaults(session, declared, live)).toEqual(faults);
});

test("the advice to write `hardened: false` and then to remove it is accepted", async () => {
  const inputsWith = (fields: object) => {
    const document = stackDocument("lab");
    Object.assign(document["kubernetes"] as object, fields);
    const cluster = planCluster(siteOf(document))!;
    const configuration = renderKubeadm(cluster, cluster.controlPlanes[0]!);
    return { ...controlPlaneInputs, configuration };
  };
  const withoutKey = new FakeSession({ node1: {}, node2: { keyless: "yes" } });
  const withKey = new FakeSession({ node1: {}, node2: {} });
  const unhardened = inputsWith({ hardened: false });

  expect(await encryptionFaults(withoutKey, inputsWith({}), plain)).toEqual([refusal]);
  expect(await encryptionFaults(withoutKey, unhardened, plain)).toEqual([]);
  expect(await encryptionFaults(withKey, inputsWith({}), unhardened)).toEqual([]);
});

test.each([
  [{ a: { stored: "encrypted" } }, "encrypted"],
  [{ a: {}, b: { stored: "plain" } }, "some are not encrypted"],
  [{}, "encrypted"],
])("if etcd's members answer %j, the Secrets count as: %s", async (hosts, secrets) => {
  const declared = { cluster: "lab", members: [access("a"), access("b")], secrets: "encrypted" };
  expect(await encryptedSecrets.read(new FakeSession(hosts), declared)).toEqual({
    inputs: { ...declared, secrets },
  });
});

test("Secrets that were plain do not count as encrypted while etcd does not answer", async () => {
  const inputs = { cluster: "lab", members: [access("a")], secrets: "some are not encrypted" };
  expect(await encryptedSecrets.read(new FakeSession({ a: {} }), inputs)).toEqual({ inputs });
});

// Broken by: restarting the kubelets of all workers at once, as the engine would.
test("options that fail on one worker reach no other", async () => {
  // Running a script fails on a host without an entry.
  const session = new FakeSession({ second: {} });
  const updates = ["first", "second"].map((node) => {
    const inputs = { ...nodeInputs, cluster: "options", node, access: access(node) };
    return worker.update(session, inputs, { ...inputs, kubeletConfig: "bad" }, ["kubeletConfig"]);
  });
  const results = await Promise.allSettled(updates);
  expect(results.map(({ status }) => status)).toEqual(["rejected", "rejected"]);
  expect(session.ran.map(({ host }) => host)).toEqual(["first"]);
});
