/**
 * kubeadm's addons: what counts as a difference, and how they are restored. What the API and
 * kubectl do is tested in the lab.
 */
import { expect, test } from "vitest";
import type { HostAccess } from "#provider/access";
import type { Answer, Script } from "#provider/kind";
import { kind } from "#components/kubernetes/kinds/kubernetes-cluster/kind";
import { joinConfiguration, parts } from "#components/kubernetes/live/addons/addon-objects";
import { recordAddons } from "#components/kubernetes/live/addons/addons";
import { inputs, member, serving } from "./cluster-inputs";
import { access, FakeSession } from "./fake-session";
import { type Addon, addon, complete, deployment, list, nameOf, recordOf } from "./kubeadm-addons";
import { addonsOfA, restoreAddonsOfA } from "./one-control-plane";

/** What is reported if addons that were created complete have changed into these. */
async function standing(...changed: readonly Addon[]): Promise<string> {
  const names = changed.map(nameOf);
  const items = [...complete.filter((addon) => !names.includes(nameOf(addon))), ...changed];
  const found = list([...items, await recordOf(complete)]);
  const session = new FakeSession({ a: { ...member, found }, b: member, c: member });
  return (await kind.read(session, inputs()))!.inputs.addons;
}

test("missing addons are named, and only those are created again and recorded", async () => {
  const rest = complete.filter((addon) => addon.kind !== "DaemonSet");
  const found = list([...rest, await recordOf(complete)]);
  const reader = new FakeSession({ a: { ...member, found }, b: member, c: member });
  const live = (await kind.read(reader, inputs()))!.inputs;
  expect(live.addons).toBe("missing: DaemonSet/kube-proxy");
  expect(await kind.refuse!(reader, inputs(), live)).toEqual([]);
  const session = new FakeSession({ a: { ...serving, found }, b: {}, c: {} });
  await kind.update(session, live, inputs(), ["addons"]);
  expect(session.ran.map(({ host, script }) => [host, script.vars])).toEqual([
    ["a", { faulty: "addon kube-proxy" }],
    ["a", undefined],
  ]);
});

test("an edited addon is reported field by field, and restored as recorded", async () => {
  expect(await standing(deployment(0))).toBe(
    "edited: Deployment/coredns spec.replicas: 0, created as 2",
  );
  const found = list([
    ...complete.filter((addon) => addon.kind !== "Deployment"),
    deployment(0),
    await recordOf(complete),
  ]);
  const session = new FakeSession({ a: { ...serving, found }, b: {}, c: {} });
  await kind.update(session, inputs(), inputs(), ["addons"]);
  expect(session.ran).toHaveLength(1);
  const [, name, json] = /^(\S+) (.*)\n$/.exec(session.ran[0]!.stdin) ?? [];
  expect(name).toBe("Deployment/coredns");
  const object = JSON.parse(json!) as Addon;
  expect(object).toMatchObject({ kind: "Deployment", spec: { replicas: 2 } });
  expect(object.metadata).toEqual({ name: "coredns", namespace: "kube-system" });
});

const kubelets = (maxPods: number) =>
  addon("ConfigMap", "kubelet-config", { data: { kubelet: `maxPods: ${maxPods}\n` } });

// Broken by: checking only the addons. What a join or a repair installs comes from these objects.
test("the objects that later joins use are compared and restored too", async () => {
  expect(await standing(kubelets(5))).toBe(
    'edited: ConfigMap/kubelet-config data.kubelet: "maxPods: 5\\n", created as "maxPods: 110\\n"',
  );
  const rest = complete.filter((addon) => nameOf(addon) !== "ClusterRole/kubeadm:get-nodes");
  const found = list([...rest, await recordOf(complete)]);
  const session = new FakeSession({ a: { ...serving, found } });
  await restoreAddonsOfA(session);
  expect(session.ran[0]?.script.vars).toEqual({ faulty: "bootstrap-token --skip-token-print" });
});

// Broken by: recording everything, which would accept whatever somebody has edited until then.
test("a control plane that uploads its configuration to the cluster records that, and nothing else", async () => {
  const rest = complete.filter(
    (addon) => !["Deployment/coredns", nameOf(kubelets(0))].includes(nameOf(addon)),
  );
  const now = [...rest, deployment(0), kubelets(200)];
  const session = new FakeSession({ a: { found: list([...now, await recordOf(complete)]) } });
  await recordAddons(session, access("a"), joinConfiguration);
  const noted = JSON.parse(session.ran[0]!.stdin) as Addon;
  const reader = new FakeSession({ a: { found: list([...now, noted]) } });
  expect(await addonsOfA(reader)).toBe("edited: Deployment/coredns spec.replicas: 0, created as 2");
});

// Broken by: comparing what people may change, or what controllers write.
test.each([
  ["a restart of the pods", deployment(2, { "kubectl.kubernetes.io/restartedAt": "today" })],
  ["the status", { ...deployment(2), status: { replicas: 1 } }],
])("%s is no difference", async (_, changed) => expect(await standing(changed)).toBe("in place"));

test.each([
  ["without a record", []],
  [
    "with a record that somebody has edited",
    [addon("ConfigMap", "croft-addons", { data: { objects: "{" } })],
  ],
])("addons %s are created again and recorded", async (_, note) => {
  const found = list([...complete, ...note]);
  const reader = new FakeSession({ a: { ...member, found }, b: {}, c: {} });
  const { addons } = (await kind.read(reader, inputs()))!.inputs;
  expect(addons).toMatch(/^no copy to compare with: ServiceAccount\/coredns, /);
  const session = new FakeSession({ a: { ...serving, found }, b: {}, c: {} });
  await kind.update(session, inputs(), inputs(), ["addons"]);
  expect(session.ran.map(({ script }) => script.vars)).toEqual([
    { faulty: parts.map(({ phase }) => phase).join("\n") },
    undefined,
  ]);
});

// Broken by: taking silence for success, since the next preview would show the same difference.
test("if no API server answers, the addons cannot be restored, and the run reports that", async () => {
  const session = new FakeSession({ a: serving, b: {}, c: {} });
  await expect(kind.update(session, inputs(), inputs(), ["addons"])).rejects.toThrow(
    "no API server returned kubeadm's objects",
  );
  expect(session.ran).toEqual([]);
});

test("another member reports the addons if the first cannot; if none can, there is no difference", async () => {
  const found = list([...complete.slice(1), await recordOf(complete)]);
  const without = { ...member, found };
  const second = await kind.read(new FakeSession({ a: member, b: without, c: {} }), inputs());
  expect(second?.inputs.addons).toBe("missing: ServiceAccount/coredns");
  const none = await kind.read(new FakeSession({ a: member, b: member, c: {} }), inputs());
  expect(none?.inputs).toEqual(inputs());
});

/** Each of its hosts can let others join. */
class Serving extends FakeSession {
  override async probe(access: HostAccess, script?: Script): Promise<Answer> {
    const answer = await super.probe(access);
    const asked = script?.text.includes("fact ready yes") === true;
    return asked ? { ...answer, facts: serving } : answer;
  }
}

test("an adopted cluster gets its missing addons back", async () => {
  const rest = complete.filter((addon) => addon.kind !== "Service");
  const found = list([...rest, await recordOf(complete)]);
  const session = new Serving({ a: { ...member, found }, b: member, c: {} });
  await kind.create(session, inputs());
  expect(session.ran.map(({ script }) => script.vars)).toEqual([
    { faulty: "addon coredns" },
    undefined,
  ]);
});
