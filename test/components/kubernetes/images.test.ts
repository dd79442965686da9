/**
 * What a node's image store reports, and what is pulled. What the store itself does is tested in
 * the lab.
 */
import { expect, test } from "vitest";
import { kind } from "#components/kubernetes/kinds/images/kind";
import { access, FakeSession } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const [first, second] = ["1".repeat(64), "2".repeat(64)] as const;
const inputs = {
  access: access("a"),
  images: { "registry.k8s.io/pause:3.10.2": first, "registry.k8s.io/etcd:3.6.8-0": second },
};
/** No process has this ID, which is above the kernel's limit. */
const nobody = 2 ** 22 + 1;
const asked = { store: "yes", answers: "yes" };

function found(...lines: readonly string[]) {
  return new FakeSession({ a: { ...asked, stdout: `${lines.join("\n")}\n` } });
}

test("images are shown as the store has them: another digest, or none", async () => {
  const live = await kind.read(found(`registry.k8s.io/pause:3.10.2 ${second} pinned`), inputs);
  expect(live?.inputs.images).toEqual({ "registry.k8s.io/pause:3.10.2": second });
});

test("an unpinned image is shown, since the kubelet may delete it", async () => {
  const live = await kind.read(found(`registry.k8s.io/pause:3.10.2 ${first} loose`), inputs);
  expect(live?.inputs.images).toEqual({ "registry.k8s.io/pause:3.10.2": `${first}, not pinned` });
});

test("other images are ignored", async () => {
  const lines = Object.entries(inputs.images).map(([name, digest]) => `${name} ${digest} pinned`);
  const live = await kind.read(found(...lines, `docker.io/library/x:1 ${first} loose`), inputs);
  expect(live?.inputs).toEqual(inputs);
});

test("without images or a store they are missing; a silent store is its service's difference", async () => {
  expect(await kind.read(found(`docker.io/library/x:1 ${first} pinned`), inputs)).toBe(undefined);
  expect(await kind.read(new FakeSession({ a: {} }), inputs)).toBe(undefined);
  const silent = new FakeSession({ a: { store: "yes" } });
  expect((await kind.read(silent, inputs))?.inputs).toEqual(inputs);
});

// Broken by: trusting containerd alone. Until its next start it remembers what its folder has lost,
// and after that no pod starts.
test("what containerd remembers but its folder has lost is missing, and containerd starts empty before anything is pulled", async () => {
  const meta = "containerd/io.containerd.metadata.v1.bolt/meta.db";
  const snapshots = "containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/1/fs/etcd";
  const blob = (digest: string) =>
    `containerd/io.containerd.content.v1.content/blobs/sha256/${digest}`;
  const complete = { [meta]: "", [snapshots]: "", [blob(first)]: "", [blob(second)]: "" };
  const list = Object.entries(inputs.images).map(
    ([name, digest]) =>
      `echo ${name} t sha256:${digest} 1 MiB linux/amd64 a=b,io.cri-containerd.pinned=pinned`,
  );
  const ctr = `case "$*" in
*" images ls"*) echo HEAD; ${list.join("; ")} ;;
*" containers ls"*) echo ${first} ;;
esac`;
  const systemctl = 'echo "$*" >>"$host/orders"';
  const hostWith = (files: Record<string, string>) => new StandInHost({ ctr, systemctl }, files);
  const without = (path: string) =>
    hostWith(Object.fromEntries(Object.entries(complete).filter(([name]) => name !== path)));
  const seen = async (host: StandInHost) => (await kind.read(host, inputs))?.inputs.images;

  expect(await seen(hostWith(complete))).toEqual(inputs.images);
  expect(await seen(without(meta))).toBe(undefined);
  expect(await seen(without(snapshots))).toBe(undefined);
  expect(await seen(without(blob(second)))).toEqual({ "registry.k8s.io/pause:3.10.2": first });

  const reset =
    "-q is-enabled kubelet.service\nstop kubelet.service\n" +
    "stop containerd.service\nstart containerd.service\nstart kubelet.service\n";
  const process = (container: string) => ({
    [`cgroup/kubepods/burstable/pod1/${container}/cgroup.procs`]: `${nobody}\n`,
  });
  const afresh = reset
    .split("\n")
    .filter((line) => !line.includes("containerd"))
    .join("\n");
  for (const [host, orders] of [
    [hostWith({ ...complete, ...process(first) }), undefined],
    [without(blob(second)), reset],
    [hostWith({ ...complete, ...process(second) }), afresh],
  ] as const) {
    await kind.create(host, inputs);
    expect(host.text("orders")).toBe(orders);
  }
});

const bolt = (error: string) =>
  `time="t" level=warning msg="failed to load plugin" error="${error}" id=io.containerd.metadata.v1.bolt type=io.containerd.metadata.v1`;

// Broken by: trusting systemd, which calls a containerd without its database active; or emptying
// the folder of one whose disk is full.
test.each([
  ["whose database is damaged", "active", bolt("invalid database"), true],
  ["that finds no room", "active", bolt("no space left on device"), false],
  ["that was stopped", "inactive", "Stopped containerd", undefined],
])("a containerd %s", async (_, state, logged, damaged) => {
  const log = `${logged}\n`;
  const commands = {
    ctr: `[ -e $host/mended ] || exit 1; case "$*" in *" containers ls"*) ;; *) echo HEAD ;; esac`,
    journalctl: "cat $host/log",
    systemctl: `case "$*" in "is-active "*) echo ${state} ;; "start containerd.service") : >$host/mended ;; esac`,
  };
  const host = new StandInHost(commands, {
    log,
    "containerd/io.containerd.metadata.v1.bolt/meta.db": "?",
  });
  const live = await kind.read(host, inputs);
  const lost = "lost: containerd's database is damaged";
  expect(live?.inputs.images).toEqual(
    damaged
      ? { "registry.k8s.io/pause:3.10.2": lost, "registry.k8s.io/etcd:3.6.8-0": lost }
      : inputs.images,
  );
  const warnings = damaged === undefined ? [] : [`a: containerd does not answer: ${logged}`];
  expect(live?.warnings).toEqual(warnings);
  if (!damaged) return;
  await kind.update(host, live!.inputs, inputs, ["images"]);
  expect(host.text("containerd/meta.db.old")).toBe("?");
  expect((await kind.read(host, inputs))?.warnings).toBeUndefined();
});

test("containers are reset on a host whose kubelet has no unit, as after a destroy", async () => {
  const systemctl = `echo "$*" >>"$host/orders"
case $* in "stop kubelet.service") exit 5 ;; *is-enabled*) exit 1 ;; esac`;
  const stray = { [`cgroup/kubepods/burstable/pod1/${second}/cgroup.procs`]: `${nobody}\n` };
  const host = new StandInHost({ ctr: "true", systemctl }, stray);
  await kind.create(host, inputs);
  expect(host.text("orders")).toMatch(/stop kubelet.service\n$/);
});

// Broken by: restarting hosts in parallel. Members of etcd are among the containers.
test("only one host at a time restarts its containers", async () => {
  const events: string[] = [];
  class Slow extends FakeSession {
    override async run(...[host, script]: Parameters<FakeSession["run"]>) {
      if (script.vars?.["reset"] !== "yes") return super.run(host, script);
      events.push(`${host.host} begins`);
      await new Promise((resolve) => setTimeout(resolve, 20));
      events.push(`${host.host} ends`);
      return super.run(host, script);
    }
  }
  const session = new Slow({ a: { lost: "yes" }, b: { lost: "yes" } });
  await Promise.all(
    ["a", "b"].map((host) => kind.create(session, { ...inputs, access: access(host) })),
  );
  expect(events).toEqual(["a begins", "a ends", "b begins", "b ends"]);
});

test("images that are no longer declared are left to garbage collection", async () => {
  const session = new FakeSession({ a: {} });
  const news = { ...inputs, images: { "registry.k8s.io/pause:3.10.2": first } };
  await kind.update(session, inputs, news, ["images"]);
  expect(session.ran.map(({ script }) => script.vars)).toEqual([
    { wanted: `registry.k8s.io/pause:3.10.2 ${first}`, reset: "no" },
    { references: "registry.k8s.io/etcd:3.6.8-0" },
  ]);
});

test.each([
  ["pause:3.10.2", "is not an image with registry and tag"],
  ["registry.k8s.io/pause", "is not an image with registry and tag"],
  [`registry.k8s.io/pause@sha256:${first}`, "is not an image with registry and tag"],
])("%s %s", (reference, reason) => {
  const faults = kind.check!({ ...inputs, images: { [reference]: first } });
  expect(faults.map((fault) => fault.reason)).toEqual([`"${reference}" ${reason}`]);
});
