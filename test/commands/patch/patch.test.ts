/**
 * Order and messages of a run, with steps that only take notes. What hosts make of the steps is
 * shown in test/lab/operation/patch.
 */
import { expect, test } from "vitest";
import { parsePatch } from "#commands/patch/command";
import { patch } from "#commands/patch/patch";
import type { Steps } from "#commands/patch/steps";
import type { HealthProblem } from "#components/site/health/check";
import type { Host, Site } from "#inventory/site";
import { host, smallSite } from "../../support/site";
import { siteOf, stackDocument } from "../../support/stacks";

const lab = siteOf(stackDocument("lab"));
const without = (name: string): Site => ({
  ...lab,
  hosts: lab.hosts.map((host) => (host.name === name ? { ...host, state: "offline" } : host)),
});

/** Every host has an update and a pending restart. */
function world(site = lab) {
  const [log, said]: [string[], string[]] = [[], []];
  const notes = new Map<string, readonly string[]>();
  const did = async (act: string, { name }: Host) => log.push(`${act} ${name}`);
  let now = 0;
  const steps: Steps = {
    lock: async () => undefined,
    survey: async (host) => ({
      host: host,
      updates: log.includes(`install ${host.name}`) ? [] : [{ name: "tar", from: "1", to: "2" }],
      restart: log.includes(`restart ${host.name}`) ? [] : ["asked for by dbus"],
      staying: [],
      ...(notes.has(host.name) && { unfinished: notes.get(host.name)! }),
    }),
    problems: async () => [],
    refuseUnkept: async () => undefined,
    download: async () => undefined,
    begin: async ({ name }, degraded) => notes.set(name, degraded),
    end: async ({ name }) => notes.delete(name),
    changeNode: (host, what) => did(what, host),
    holdData: (host, hold) => did(hold ? "hold" : "release", host),
    install: (survey) => did("install", survey.host).then(() => ({ kept: [], restart: [] })),
    restart: (host) => did("restart", host),
    hasRestarted: async () => true,
    pause: async (seconds) => void (now += seconds),
    seconds: () => now,
  };
  const run = (line = ["--yes"], other: Partial<Steps> = {}) =>
    patch(parsePatch(["--stack", "lab", ...line]), {
      site,
      steps: { ...steps, ...other },
      say: (text) => said.push(text),
      ask: async () => "no",
    });
  return { log, said, notes, run };
}

const turnOf = (name: string) =>
  ["drain", "hold", "install", "restart", "admit", "release"].map((act) => `${act} ${name}`);
const all = [...["node1", "node2", "node3"].flatMap(turnOf), "install gate", "restart gate"];
const pod: HealthProblem = {
  topic: "cluster",
  severity: "starting",
  text: "pod home/plex-0 is not ready",
};
const etcd: HealthProblem = {
  topic: "cluster",
  severity: "blocking",
  text: "cluster: etcd is not healthy on node3",
};

test("one host after another, the only balancer last, and a second run does nothing", async () => {
  const { log, said, run } = world();
  expect([await run(), await run()]).toEqual([true, true]);
  expect(log).toEqual(all);
  expect(said.at(-1)).toBe("node3: no updates");
});

test("a single Pi is told what pauses before it is asked, and is not drained", async () => {
  const { log, said, run } = world(
    smallSite({ hosts: [host("pi", 1, ["control-plane", "worker"])] }),
  );
  expect(await run([])).toBe(false);
  expect(said.slice(1)).toEqual([
    "1. pi: 1 update, restart (asked for by dbus)",
    "     tar 1 -> 2",
    "     ! while it restarts, all applications are unavailable: it is the only worker",
    "     ! while it restarts, the Kubernetes API is unavailable: there are fewer than three control planes",
    "Nothing was changed.",
  ]);
  expect(log).toEqual([]);
  await run();
  expect(log).toEqual(["install pi", "restart pi", "admit pi"]);
});

test.each([
  [[], []],
  [["asked for by tar"], ["restart gate"]],
])("a restart that was not foreseen follows only with a reason: %j", async (restart, acts) => {
  const { log, run } = world();
  await run(["gate", "--yes"], {
    survey: async (host) => ({
      host: host,
      updates: [{ name: "tar", to: "2" }],
      restart: [],
      staying: [],
    }),
    install: async () => ({ kept: [], restart }),
  });
  expect(log).toEqual(acts);
});

test("it stops at a host that does not come back, and continues there", async () => {
  const { log, said, run } = world();
  expect(await run(["--yes"], { hasRestarted: async ({ name }) => name !== "node2" })).toBe(false);
  expect(log.at(-1)).toBe("restart node2");
  expect(said.slice(-2)).toEqual([
    "node2 has not come back within 15 min; look at its screen",
    "Stopped at node2, before node3, gate. The same command continues from there.",
  ]);
  expect(await run()).toBe(true);
  expect(log).toEqual(all);
});

test("an unfinished turn ends before another host's begins, also if only that is named", async () => {
  const { log, notes, run } = world();
  notes.set("node3", []);
  await run(["node1", "--yes"]);
  expect(log).toEqual(["admit node3", "release node3", ...turnOf("node1")]);
});

test.each([0, 3, 4])("a member that fails after %i steps ends the run there", async (count) => {
  const { log, run } = world();
  expect(await run(["--yes"], { problems: async () => (log.length < count ? [] : [etcd]) })).toBe(
    false,
  );
  expect(log).toEqual(all.slice(0, count));
});

test("a host that etcd or Ceph cannot spare is not drained", async () => {
  const { log, run } = world();
  const problems: Steps["problems"] = async (leaving) => (leaving?.name === "node2" ? [etcd] : []);
  expect(await run(["--yes"], { problems })).toBe(false);
  expect(log).toEqual(turnOf("node1"));
});

test("a pod that was broken before stops nothing", async () => {
  expect(await world().run(["--yes"], { problems: async () => [pod] })).toBe(true);
});

test("a pod that a turn has broken stops this run and the next", async () => {
  const { log, run } = world();
  const problems = async () => (log.length > 0 ? [pod] : []);
  expect([await run(["--yes"], { problems }), await run(["--yes"], { problems })]).toEqual([
    false,
    false,
  ]);
  expect(log.filter((line) => !line.endsWith("node1"))).toEqual([]);
});

test("a node that cannot be drained is left as it was", async () => {
  const { log, notes, run } = world();
  const changeNode: Steps["changeNode"] = async (_, what) => {
    log.push(what);
    if (what === "drain") throw new Error("disruption budget");
  };
  expect(await run(["--yes"], { changeNode })).toBe(false);
  expect([log, notes.size]).toEqual([["drain", "admit"], 0]);
});

test("an offline host is left out, and so is the rest of its quorum", async () => {
  const { log, said, run } = world(without("node2"));
  expect(await run()).toBe(false);
  expect(log).toEqual(["install gate", "restart gate"]);
  expect(said.slice(1, 3)).toEqual([
    "node2: left out, since it is declared offline",
    "node1: left out, since etcd is without node2 already; bring that back, or remove it from the inventory",
  ]);
});

test.each([
  [["node2"], 'node2 is declared "state: offline"; remove that line'],
  [["gat"], /there is no host gat; .*gate/],
  [["--wait", "5m"], '--wait takes whole minutes from 1, not "5m"'],
])("%j is refused", (line, text) =>
  expect(async () => world(without("node2")).run(line)).rejects.toThrow(text),
);

test("a release with a local volume is announced, and its pods are not waited for after the drain", async () => {
  const plex = {
    image: "plex:1",
    host: "node2",
    volumes: { "/config": { size: "1Gi", local: true } },
  };
  const releases = { plex: { ...plex, namespace: "home" } };
  const { log, said, run } = world(siteOf({ ...stackDocument("lab"), releases }));
  const isDrained = () => log.includes("drain node2") && !log.includes("admit node2");
  await run(["node2", "--yes"], { problems: async () => (isDrained() ? [pod] : []) });
  expect(said).toContain(
    "     ! while it is drained, plex pauses: its local volume is on this host",
  );
  expect([log, said.filter((line) => line.includes("waiting"))]).toEqual([turnOf("node2"), []]);
});

test("no host is drained or restarted while a pod there has data outside its volumes", async () => {
  const { run, log } = world();
  const refuseUnkept = ({ name }: Host) =>
    name === "gate" ? Promise.resolve() : Promise.reject(new Error("the pod would lose data"));
  await run(["--yes"], { refuseUnkept }).catch(() => false);
  expect(log.filter((step) => !step.endsWith(" gate"))).toEqual([]);
});
