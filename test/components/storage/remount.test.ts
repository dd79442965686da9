/**
 * The order in which hosts get a mount with Croft's options of ceph-fuse.
 * test/lab/upgrades/moving-databases runs it on real hosts.
 */
import { expect, test } from "vitest";
import { kind } from "#components/storage/kinds/ceph-remount/kind";
import { renderClientFiles } from "#components/storage/render";
import type { HostAccess } from "#provider/access";
import type { Script } from "#provider/kind";
import { ancestors } from "../../support/graph";
import { recordingOf, stackDocument } from "../../support/stacks";
import { access, FakeSession } from "../kubernetes/fake-session";

const ready = { member: "yes", ready: "yes" };
const hosts = {
  a: { ...ready, object_cache: "yes", page_cache: "yes" },
  b: ready,
  c: { ...ready, page_cache: "yes" },
};
const inputs = {
  filesystem: "home",
  mountPoint: "/srv/home",
  hosts: [access("a"), access("b"), access("c"), access("off", { offline: true })],
  nodes: ["a", "b", "c", "off"],
  controlPlanes: [access("b")],
  withObjectCache: [],
  withPageCache: [],
};

/** Each script's function, with the node that it is about. */
const steps = ({ ran }: FakeSession) =>
  ran.map(
    ({ host, script }) =>
      `${script.text.trimEnd().split("\n").at(-1)} ${script.vars?.["node"] ?? host}`,
  );

test("hosts with an unsafe cache are named, and are drained and remounted one after another", async () => {
  const session = new FakeSession(hosts);
  expect((await kind.read(session, inputs))?.inputs).toEqual({
    ...inputs,
    withObjectCache: ["a"],
    withPageCache: ["a", "c"],
  });
  expect(await kind.warn!(session, inputs)).toEqual([
    expect.stringMatching(/^a, c: .* drains one host at a time/),
  ]);
  await kind.create(session, inputs);
  expect(steps(session)).toEqual([
    "await_option c",
    ...["a", "c"].flatMap((node) => [
      ...["await_backups", "move_pods", "remount", "admit_pods"].map((step) => `${step} ${node}`),
      "await_pods b",
    ]),
  ]);
});

/** A session in which the script with this function fails. */
function failingAt(step: string, message: string): FakeSession {
  class Failing extends FakeSession {
    override async run(to: HostAccess, script: Script) {
      const answer = await super.run(to, script);
      if (script.text.endsWith(`${step}\n`)) throw new Error(message);
      return answer;
    }
  }
  return new Failing(hosts);
}

test("no host is drained while another would serve its stale pages", async () => {
  const session = failingAt("await_option", "timed out");
  await expect(kind.create(session, inputs)).rejects.toThrow(
    /^no host was drained, .* on c; run `systemctl restart croft-cephfs-home.service` there.*timed out/,
  );
  expect(steps(session)).toEqual(["await_option c"]);
});

test("a host that cannot be drained keeps its mount and its pods, and the next does not begin", async () => {
  const session = failingAt("move_pods", "disruption budget");
  await expect(kind.create(session, inputs)).rejects.toThrow(
    /^a cannot be drained; .*reboot a.*disruption budget/,
  );
  expect(steps(session)).toEqual([
    "await_option c",
    "await_backups a",
    "move_pods a",
    "admit_pods a",
  ]);
});

test("nodes are settled before it, and releases and Borg's cache come after it", async () => {
  const { resources } = await recordingOf({
    ...stackDocument("lab"),
    backups: { to: "gate:/srv/backups" },
  });
  const before = (name: string) => [...ancestors(resources).get(name)!];
  const remount = `${kind.type} storage-home`;
  expect(before(remount)).toContain("croft:storage:CephCluster storage");
  expect(before(remount)).toContain("croft:kubernetes:ControlPlane kubernetes-node3");
  expect(before("kubernetes:helm.sh/v3:Release releases-visits")).toContain(remount);
  expect(before("croft:backups:HostBackup backups-node1")).toContain(remount);
});

test("a laptop mounts with the same options", () =>
  expect(renderClientFiles("home.laptop", "key", "id", ["10.9.8.1"])["ceph.conf"]).toMatch(
    /\n\[client\]\nclient_oc = false\nfuse_use_invalidate_cb = false\n$/,
  ));
