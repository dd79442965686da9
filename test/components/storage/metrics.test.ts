/** The managers' metrics: where they are exposed, and the order of the steps that enable them. */
import { setTimeout as sleep } from "node:timers/promises";
import { beforeEach, expect, test } from "vitest";
import { kind } from "#components/storage/kinds/ceph-metrics/kind";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { settled } from "#components/storage/live/settled";
import { SilentError } from "#provider/silence";
import { access, begun, FakeSession } from "../kubernetes/fake-session";
import { documents } from "./golden-cluster";

beforeEach(clearClusterCache);

const declared = { members: [access("node1")], ...settled.metrics };
const cluster = (part: object) =>
  new FakeSession({ node1: { stdout: JSON.stringify({ ...documents, ...part }) } });
const commands = (session: FakeSession) =>
  session.ran.flatMap(({ stdin }) =>
    (JSON.parse(stdin) as { command: Record<string, string> }[]).map(({ command }) =>
      Object.values(command).join(" "),
    ),
  );

test("a read reports where the managers expose metrics, if anywhere", async () => {
  const served = async (part: object) => {
    clearClusterCache();
    return (await kind.read(cluster(part), declared))?.inputs.served;
  };
  expect(await served({ metrics: "http://127.0.0.1:9283/" })).toBe(declared.served);
  expect(await served({ metrics: "http://192.0.2.1:9283/" })).toBe("http://192.0.2.1:9283/");
  expect(await served({ metrics: null })).toBe("nowhere");
  // Broken by: a manager that is down and is mistaken for one with the module disabled.
  await expect(served({ hosts: null, services: null })).rejects.toThrow(SilentError);
});

// Broken by: the module before its options, with which it listens on all addresses.
test("the listen address is set before the module is enabled", async () => {
  const session = cluster({});
  await begun(session, kind.create(session, declared), 1);
  expect(commands(session)).toEqual([
    "config set mgr mgr/prometheus/server_addr 127.0.0.1",
    "config set mgr mgr/prometheus/server_port 9283",
    "mgr module enable prometheus",
  ]);
});

test("a module that listens elsewhere is disabled first, and one that is as declared is left alone", async () => {
  const elsewhere = cluster({ metrics: "http://192.0.2.1:9283/" });
  await begun(elsewhere, kind.update(elsewhere, declared, declared, ["served"]), 1);
  expect(commands(elsewhere)).toEqual(["mgr module disable prometheus"]);
  clearClusterCache();
  const right = cluster({ metrics: declared.served });
  await kind.create(right, declared);
  expect(right.ran).toEqual([]);
});

// Broken by: going on once the first manager is back. The next preview would miss the other.
test("the update ends once all managers have restarted", async () => {
  const node1 = { stdout: "" };
  const report = (part: object) => (node1.stdout = JSON.stringify({ ...documents, ...part }));
  report({ mgrStarts: [1, 2] });
  const session = new FakeSession({ node1 });
  const done = kind.create(session, declared).then(() => "on");
  await expect.poll(() => session.ran.length).toBe(1);
  report({ metrics: declared.served, mgrStarts: [3, 2] });
  expect(await Promise.race([done, sleep(4000, "waiting")])).toBe("waiting");
  report({ metrics: declared.served, mgrStarts: [3, 4] });
  expect(await done).toBe("on");
});
