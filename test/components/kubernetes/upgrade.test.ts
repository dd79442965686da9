/**
 * Upgrades: what is refused, which node goes when, and in which order its steps follow.
 * kubeadm's part is tested in the lab.
 */
import { expect, test } from "vitest";
import { kind as controlPlane } from "#components/kubernetes/kinds/control-plane/kind";
import { kind as worker } from "#components/kubernetes/kinds/worker/kind";
import { binaryFolder, binaries, binaryStatus } from "#components/kubernetes/live/node/binaries";
import { upgradeControlPlane } from "#components/kubernetes/live/upgrade/upgrading";
import { Turns } from "#components/kubernetes/live/upgrade/turns";
import { minorSteps, upgradeFaults } from "#components/kubernetes/live/upgrade/validate";
import { golden } from "../../support/golden";
import { access, begun, FakeSession } from "./fake-session";
import { controlPlaneInputs, member, nodeInputs, others, running } from "./node-inputs";
import { StandInHost } from "./stand-in-host";

test.each([
  ["v1.36.2", "v1.36.2"],
  ["v1.36.2", "v1.36.4"],
  ["v1.35.9", "v1.36.0"],
  ["v1.36.8", "v1.37.0"],
])("a control plane may go from %s to %s", (live, wanted) =>
  expect(upgradeFaults(live, wanted, minorSteps.controlPlane)).toEqual([]),
);

test.each([
  [
    "v1.34.1",
    "v1.36.2",
    1,
    "it runs v1.34.1, and Kubernetes upgrades one minor version at a time; declare a v1.35 release before v1.36.2",
  ],
  [
    "v1.32.1",
    "v1.36.2",
    3,
    "it runs v1.32.1, and Kubernetes upgrades 3 minor versions at a time; declare a v1.35 release before v1.36.2",
  ],
  [
    "v1.36.4",
    "v1.36.2",
    1,
    "it runs v1.36.4, and Kubernetes cannot be downgraded; declare v1.36.4 or later",
  ],
  [
    "v1.36.0",
    "v1.35.9",
    1,
    "it runs v1.36.0, and Kubernetes cannot be downgraded; declare v1.36.0 or later",
  ],
])(
  "an upgrade from %s to %s is refused, with %s minor versions at a time",
  (live, wanted, steps, reason) => expect(upgradeFaults(live, wanted, steps)).toEqual([reason]),
);

// Broken by: letting kubeadm replace etcd 3.6.8 by 3.7.0 on one of three members.
test("Kubernetes 1.37, which has etcd 3.7, follows only a release whose etcd can be upgraded to it", () => {
  expect(upgradeFaults("v1.36.7", "v1.37.0", minorSteps.controlPlane)).toEqual([
    "it runs v1.36.7, whose etcd is too old for that of v1.37.0; declare v1.36.8 or a later release of v1.36 before",
  ]);
  expect(upgradeFaults("v1.36.7", "v1.37.0", minorSteps.worker)).toEqual([]);
});

test("a worker that was off for long may skip minor versions, a control plane may not", async () => {
  const session = new FakeSession({ node3: {} });
  const live = { version: "v1.34.1" };
  expect(await worker.refuse!(session, nodeInputs, { ...nodeInputs, ...live })).toEqual([]);
  expect(
    await controlPlane.refuse!(session, controlPlaneInputs, { ...controlPlaneInputs, ...live }),
  ).toEqual([expect.stringMatching(/declare a v1.35 release before v1.36.2$/)]);
});

test("no node is upgraded while a pod there has data outside its volumes, unless their loss is accepted", async () => {
  const finding = {
    namespace: "web",
    pod: "db-0",
    uid: "1a2b3c4d-5e",
    container: "db",
    problem: "db has files",
  };
  const session = new FakeSession({ node3: { stdout: JSON.stringify(finding) } });
  const live = { ...nodeInputs, version: "v1.36.1" };
  expect(await worker.refuse!(session, nodeInputs, live)).toEqual([
    expect.stringMatching(/^the pod web\/db-0 would be replaced, and lose data: db has files\./),
  ]);
  const accepting = { ...nodeInputs, acceptedLosses: [{ namespace: "web", pod: "db-0.1a2b3c4d" }] };
  expect(await worker.refuse!(session, accepting, live)).toEqual([]);
  // A StatefulSet's next pod has the same name.
  const stdout = JSON.stringify({ ...finding, uid: "9f8e7d6c-5b" });
  expect(await worker.refuse!(new FakeSession({ node3: { stdout } }), accepting, live)).toEqual([
    expect.stringContaining("add web/db-0.9f8e7d6c to `volumes.abandon`"),
  ]);
  expect(await worker.refuse!(session, nodeInputs, nodeInputs)).toEqual([]);
});

/** node3 with a kubelet of v1.36.2, read in the real shell. @param image of its API server */
async function withServer(image: string) {
  const host = new StandInHost(
    {
      curl: `case "$*" in */nodes/*) cat "$host/node.json"; printf '\\n200' ;; *) exit 1 ;; esac`,
      systemctl: ":",
      sleep: ":",
    },
    {
      "node.json": golden("kubernetes/node.json"),
      "own/member": member,
      "etc/manifests/kube-apiserver.yaml": `spec:\n  containers:\n  - name: kube-apiserver\n    image: ${image}\n`,
    },
  );
  return (await controlPlane.read(host, controlPlaneInputs))!.inputs;
}

// Broken by: reading only the kubelet's version. A revert would then take an API server back to an
// older one.
test("an upgrade that ended before the kubelet's turn can be continued, but not reverted", async () => {
  const live = await withServer("registry.k8s.io/kube-apiserver:v1.37.0");
  expect(live.version).toBe("v1.36.2, API server v1.37.0");
  const refusals = (version: string) =>
    controlPlane.refuse!(new FakeSession({ node3: {} }), { ...controlPlaneInputs, version }, live);
  expect(await refusals("v1.36.2")).toEqual([
    "it runs v1.37.0, and Kubernetes cannot be downgraded; declare v1.37.0 or later",
  ]);
  expect(await refusals("v1.37.0")).toEqual([]);
  expect(await refusals("v1.38.0")).toEqual([expect.stringContaining("it runs v1.36.2")]);
});

test("servers of the kubelet's version are no difference", async () => {
  const live = await withServer("192.0.2.1:5000/kube-apiserver:v1.36.2");
  expect(live.version).toBe("v1.36.2");
});

const links = (version: string) => binaries.map((p) => `${binaryFolder(version)}/${p}`).join("\n");

test.each([
  [links("v1.36.2"), "in place"],
  [links("v1.36.4"), "not v1.36.2: kubeadm, kubectl, kubelet"],
  [links("v1.36.2").replace(/^.*$/m, ""), "not v1.36.2: kubeadm"],
  ["", "not v1.36.2: kubeadm, kubectl, kubelet"],
])("commands that link to %j are %s", (found, standing) =>
  expect(binaryStatus(found, "v1.36.2")).toBe(standing),
);

/** The step of each script, by what it calls. */
const acts = (session: FakeSession) =>
  session.ran.map(({ host, script }) => {
    const act =
      /kubeadm_step upgrade node| drain_node\n|use_programs kubelet|kubectl apply|init phase control-plane/.exec(
        script.text,
      );
    return `${host}: ${act?.[0].trim()}`;
  });

// Broken by: upgrading the kubelet before its API server or the drain, or not recording the new
// addons, which the next preview would show as edited.
test("a control plane's steps: servers, record of the addons, drain, kubelet", async () => {
  const olds = { ...controlPlaneInputs, version: "v1.36.1" };
  const session = new FakeSession(running(others));
  await begun(session, controlPlane.update(session, olds, controlPlaneInputs, ["version"]), 4);
  expect(acts(session)).toEqual([
    "node3: kubeadm_step upgrade node",
    "node3: kubectl apply",
    "node3: drain_node",
    "node3: use_programs kubelet",
  ]);
});

/**
 * Runs the real script that upgrades a control plane's servers to v1.36.2.
 * @param recorded the cluster's version by kubeadm's record
 */
async function upgradedServers(recorded: string): Promise<StandInHost> {
  const host = new StandInHost(
    {
      kubectl: `
case "$*" in
  *" get configmap kubeadm-config "*) echo "kubernetesVersion: ${recorded}" ;;
  *" get "*) echo '{"kind":"List","items":[]}' ;;
  *" apply "*) cat >"$host/note" ;;
  *) exit 1 ;;
esac`,
      [`../croft/kubernetes/${controlPlaneInputs.version}/kubeadm`]: `echo "$*" >>"$host/asked"
case "$*" in *" upload-config "*) for file; do :; done; cp "$file" "$host/uploaded" ;; esac`,
    },
    {
      "own/member": member,
      "etc/manifests/kube-apiserver.yaml": "    - --advertise-address=10.66.0.13\n",
      "kubelet/config.yaml": "",
      "kubelet/kubeadm-flags.env": "",
    },
  );
  const gate = () => Promise.reject(new Error("at the gate"));
  const configuration = "kubernetesVersion: v1.36.2\netcd: {}\n";
  await expect(
    upgradeControlPlane(host, { ...controlPlaneInputs, configuration }, "", gate),
  ).rejects.toThrow("at the gate");
  return host;
}

test.each([
  ["the first control plane upgrades the cluster", "v1.36.1", ["init phase", "upgrade apply"]],
  ["a later one only follows", "v1.36.2", ["upgrade node"]],
])("%s", async (_, recorded, subcommands) => {
  const host = await upgradedServers(recorded);
  expect(host.text("asked")?.match(/^\w+ \w+/gm)).toEqual(subcommands);
});

test("kubeadm upgrades by the declared configuration", async () => {
  const host = await upgradedServers("v1.36.1");
  expect(host.text("asked")).toMatch(/^init phase upload-config .*\nupgrade apply v1.36.2 --yes/);
  // Broken by: leaving etcd's tag out of what kubeadm reads, or claiming there that the upgrade is
  // over.
  expect(host.text("uploaded")).toBe("kubernetesVersion: v1.36.1\netcd: {}\n");
});

// Broken by: leaving it to the next run. Its kubelet would be newer than its API server.
test.each([
  ["the cluster's version until then", "v1.36.1", 4],
  ["the declared version", "v1.36.2", 0],
])("a control plane that joins with %s ends with the declared one", async (_, version, steps) => {
  const { node3 } = running(others);
  const facts = { ...node3!, server_version: version, configuration: "configuration" };
  const session = new FakeSession({ node3: facts });
  const joining = controlPlane.create(session, controlPlaneInputs).catch(() => undefined);
  await (steps === 0 ? joining : begun(session, joining, steps));
  // Without an upgrade, it only gets the declared manifests.
  expect(acts(session)).toHaveLength(steps || 1);
  expect(acts(session)[0]).toBe(
    `node3: ${steps ? "kubeadm_step upgrade node" : "init phase control-plane"}`,
  );
});

// Broken by: recording the addons only if all has gone well. The next run would then first revert
// those of the new version.
test("the addons are recorded even if the control plane does not come back", async () => {
  const olds = { ...controlPlaneInputs, version: "v1.36.1" };
  const session = new FakeSession({ node3: { ...running(others)["node3"], etcd: "" } });
  await begun(session, controlPlane.update(session, olds, controlPlaneInputs, ["version"]), 2);
  expect(acts(session)).toEqual(["node3: kubeadm_step upgrade node", "node3: kubectl apply"]);
});

// Broken by: refusing. The dead host can only leave after the upgrade, which would wait for it.
test("a dead host that is no longer declared does not hold up the upgrade of the others", async () => {
  const olds = { ...controlPlaneInputs, version: "v1.36.1" };
  const news = { ...controlPlaneInputs, peers: [access("node2")] };
  const session = new FakeSession(running("https://10.66.0.12:2379\nhttps://10.66.0.13:2379\n"));
  await begun(session, controlPlane.update(session, olds, news, ["version"]), 5);
  expect(session.ran[0]?.script.vars).toEqual({ ids: "11441073199887512546" });
  expect(acts(session)[1]).toBe("node3: kubeadm_step upgrade node");
});

test("no control plane is upgraded while etcd would lose its quorum", async () => {
  const session = new FakeSession(running(""));
  const olds = { ...controlPlaneInputs, version: "v1.36.1" };
  await expect(controlPlane.update(session, olds, controlPlaneInputs, ["version"])).rejects.toThrow(
    "node3 cannot be restarted now: etcd would lose its quorum",
  );
  expect(session.ran).toEqual([]);
});

test("a worker is drained through a control plane", async () => {
  const session = new FakeSession({
    node1: { member: "yes", ready: "yes" },
    node2: {},
    node3: { member, node: "" },
  });
  await begun(session, worker.update(session, nodeInputs, nodeInputs, ["version"]), 3);
  expect(acts(session)).toEqual([
    "node3: kubeadm_step upgrade node",
    "node1: drain_node",
    "node3: use_programs kubelet",
  ]);
});

// Broken by: upgrading workers of one cluster in parallel, or continuing after a failure.
test("turns: one at a time, and none after a failure", async () => {
  const turns = new Turns();
  const log: string[] = [];
  const step =
    (name: string, fails = false) =>
    async () => {
      log.push(`${name} begins`);
      await new Promise((done) => setTimeout(done, 5));
      log.push(`${name} ends`);
      if (fails) throw new Error(`${name} failed`);
    };
  const results = await Promise.allSettled([
    turns.take("small", step("a")),
    turns.take("small", step("b", true)),
    turns.take("small", step("c")),
    turns.take("other", step("d")),
  ]);
  expect(results.map((r) => (r.status === "rejected" ? String(r.reason) : "done"))).toEqual([
    "done",
    "Error: b failed",
    "Error: not started: the previous one failed",
    "done",
  ]);
  expect(log.filter((line) => !line.startsWith("d"))).toEqual([
    "a begins",
    "a ends",
    "b begins",
    "b ends",
  ]);
});
