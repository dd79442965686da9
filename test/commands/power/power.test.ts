/**
 * The dialogue, and what happens to machines that are played here: they shut down when they are
 * told to, and start when their power comes back. No real machine has been switched off.
 */
import { expect, test } from "vitest";
import { parsePower } from "#commands/power/command";
import { power } from "#commands/power/power";
import type { HealthProblem } from "#components/site/health/check";
import { POWER_OFF } from "#components/addons/power/switch";
import { pauseFile } from "#components/storage/fencing/places";
import type { Switch } from "#devices/switches";
import type { Host, Site } from "#inventory/site";
import type { HostAccess } from "#provider/access";
import type { Answer, Script } from "#provider/kind";
import { host, smallSite } from "../../support/site";
import { siteOf, stackDocument } from "../../support/stacks";

const answer: Answer = { code: 0, stdout: "", stderr: "", facts: {} };
const hosts = [
  host("gate", 1, ["load-balancer"]),
  host("node", 2, ["control-plane", "worker"]),
  host("store", 3, ["storage"]),
  { ...host("vps", 4, ["control-plane"]), facing: "internet" as const },
];

/** Machines by name, and what has happened to them. Only the gate has no switch. */
class Room {
  site: Site = smallSite({ hosts });
  readonly lines: string[] = [];
  readonly log: string[] = [];
  readonly powered = new Set(hosts.map(({ name }) => name));
  readonly running = new Set(this.powered);
  /** These never start. */
  readonly broken = new Set<string>();
  /** These have pods that may not leave. */
  readonly bound = new Set<string>();
  /** These switches answer with an error to every change. */
  readonly stuck = new Set<string>();

  /** What the check finds before a host goes down. */
  readonly risks: string[] = [];
  refuseUnkept = (): Promise<void> => Promise.resolve();

  /** For how many more health checks a pod is starting. */
  startingFor = 0;

  /** @returns whether all was done */
  async does(line: string, reply: string | undefined = "yes"): Promise<boolean> {
    const served = () => ["gate", "node"].every((name) => this.running.has(name));
    return power(parsePower(`${line} --stack small`.split(" ")), {
      site: this.site,
      session: {
        run: (access, script) => this.run(access, script),
        probe: () => Promise.resolve(answer),
        progress: () => undefined,
        signal: new AbortController().signal,
      },
      say: (line) => this.lines.push(line),
      ...(reply !== undefined && { ask: () => Promise.resolve(reply) }),
      switchOf: ({ name }) => (["gate", "vps"].includes(name) ? undefined : this.switchOf(name)),
      standingOf: ({ name }: Host) => Promise.resolve(this.running.has(name) ? "up" : "silent"),
      drain: async ({ name }, away) => {
        if (this.bound.has(name)) throw new Error("cannot evict pod a");
        this.log.push(`${name} ${away ? "drained" : "admits pods"}`);
      },
      holdData: async (hold) => void this.log.push(hold ? "hold data" : "release data"),
      checkHealth: async () =>
        served()
          ? this.startingPods()
          : [{ topic: "pages", severity: "degraded", text: "https://wiki/ does not answer" }],
      refuseUnkept: () => this.refuseUnkept(),
      downtimeRisks: async () => this.risks,
      pause: () => Promise.resolve(),
    });
  }

  private startingPods(): HealthProblem[] {
    if (this.startingFor === 0) return [];
    this.startingFor -= 1;
    return [{ topic: "cluster", severity: "starting", text: "pod web/a is not ready" }];
  }

  private run({ host: name }: HostAccess, { text }: Script): Promise<Answer> {
    if (text.includes(pauseFile)) this.log.push(`${name} pauses failover`);
    if (text === POWER_OFF) {
      this.running.delete(name);
      this.log.push(`${name} shuts down`);
    }
    return Promise.resolve(answer);
  }

  private switchOf(name: string): Switch {
    const turn = (on: boolean) => async () => {
      if (this.stuck.has(name)) throw new Error("192.0.2.9 answers 500");
      this.log.push(`${name} ${on ? "on" : "off"}`);
      if (on && !this.powered.has(name) && !this.broken.has(name)) this.running.add(name);
      if (on) this.powered.add(name);
      else [this.powered, this.running].forEach((set) => set.delete(name));
    };
    const state = async () => (this.powered.has(name) ? "on" : "off");
    return { on: turn(true), off: turn(false), state };
  }
}

test("the site goes off in order, but not what is elsewhere", async () => {
  const room = new Room();
  expect(await room.does("off")).toBe(true);
  expect(room.log).toEqual([
    "hold data",
    "store shuts down",
    "store off",
    "node shuts down",
    "node off",
    "gate shuts down",
  ]);
  expect(room.lines).toEqual([
    "1. tell Ceph to leave all data where they are",
    "2. stop the containers and unmount the shared storage of node",
    "3. shut down store",
    "4. shut down node",
    "5. shut down gate",
    "You have to switch on gate by hand, since the inventory has no `power` for that.",
    "Ceph: leaves all data where they are",
    "store: off, without power",
    "node: off, without power",
    "gate: off",
  ]);
});

test("it comes back, and a machine that does not is named while the others go on", async () => {
  const room = new Room();
  await room.does("off");
  room.running.add("gate");
  room.broken.add("store");
  room.lines.splice(0);
  room.log.splice(0);
  expect(await room.does("on")).toBe(false);
  expect(room.log).toEqual(["node on", "store on", "release data"]);
  expect(room.lines.slice(-4)).toEqual([
    "node: on",
    "store: does not come back; look at its screen",
    "Ceph: is as usual",
    "site: the cluster and all web apps answer",
  ]);
});

// Broken by: trusting that a machine runs because its outlet is on.
test("a machine that was shut down and kept its power is started by losing it", async () => {
  const room = new Room();
  room.running.delete("node");
  expect(await room.does("on")).toBe(true);
  expect(room.log).toEqual(["node on", "node off", "node on", "release data"]);
});

test("a switch that fails is named, and the others go on", async () => {
  const room = new Room();
  room.stuck.add("store");
  expect(await room.does("off")).toBe(false);
  expect(room.lines).toContain("store: is off, but keeps its power: 192.0.2.9 answers 500");
  expect(room.running).toEqual(new Set(["vps"]));
  room.running.add("gate");
  expect(await room.does("on")).toBe(false);
  expect(room.lines).toContain("store: 192.0.2.9 answers 500");
  expect(room.running).toEqual(new Set(["vps", "gate", "node"]));
});

test("a single host is drained first, and stays on if it cannot be", async () => {
  const room = new Room();
  expect(await room.does("off node")).toBe(true);
  expect(await room.does("on node")).toBe(true);
  expect(room.log).toEqual([
    "node drained",
    "node shuts down",
    "node off",
    "node on",
    "node admits pods",
  ]);
  room.bound.add("node");
  room.log.splice(0);
  expect(await room.does("off node")).toBe(false);
  expect(room.lines).toContain("node: cannot evict pod a");
  expect(room.log).toEqual([]);
});

test("a risk is shown before the question, and --yes goes ahead", async () => {
  const room = new Room();
  room.risks.push("etcd would lose its quorum");
  expect(await room.does("off vps", "no")).toBe(false);
  expect(room.lines).toEqual([
    "1. drain vps",
    "2. shut down vps",
    "You have to switch on vps by hand, since the inventory has no `power` for that.",
    "! While vps is off, the Kubernetes API is unavailable: there are fewer than three control planes.",
    "! vps should not go down now: etcd would lose its quorum.",
    "Nothing was changed.",
  ]);
  expect(await room.does("off vps --yes", "no")).toBe(true);
  expect(room.log).toEqual(["vps drained", "vps shuts down"]);
});

test("`on` fails with the web app that does not come back", async () => {
  const room = new Room();
  room.running.delete("gate");
  expect(await room.does("on")).toBe(false);
  expect(room.lines.at(-1)).toBe(
    "site: not ready yet: https://wiki/ does not answer. `npx croft status` says more.",
  );
});

test.each([
  [3, "site: the cluster and all web apps answer"],
  [999, "site: the cluster and all web apps answer; pod web/a is not ready"],
])("`on` waits a while for a pod that is starting: %d checks", async (checks, last) => {
  const room = new Room();
  room.startingFor = checks;
  expect([await room.does("on"), room.lines.at(-1)]).toEqual([true, last]);
});

test("nothing happens without a yes", async () => {
  for (const line of ["off", "cycle node"])
    for (const reply of ["no", ""]) {
      const room = new Room();
      expect(await room.does(line, reply)).toBe(false);
      expect(room.log).toEqual([]);
    }
});

test("a host that hangs gets its power back", async () => {
  const room = new Room();
  expect(await room.does("cycle node")).toBe(true);
  expect(room.log).toEqual(["node off", "node on"]);
});

test("the other control planes pause their failover before that", async () => {
  const room = new Room();
  room.site = siteOf(stackDocument("lab"));
  expect(await room.does("cycle node2")).toBe(true);
  expect(room.log).toEqual([
    "node1 pauses failover",
    "node3 pauses failover",
    "node2 off",
    "node2 on",
  ]);
});

test("what is on", async () => {
  const room = new Room();
  room.running.delete("node");
  await room.does("status");
  expect(room.lines.sort()).toEqual([
    "gate: on",
    "node: does not answer, power on",
    "store: on, power on",
    "vps: on",
  ]);
});

test.each([
  ["cycle", "cycle is for hosts that hang; name them"],
  ["start", "start is unknown; write one of cycle, off, on, status"],
  ["off stor", "there is no host stor; did you mean store?"],
  ["cycle gate", "nothing can cut the power of gate; `power` in the inventory could"],
])("refused: %s", async (line, reason) => {
  await expect(new Room().does(line)).rejects.toThrow(reason);
});

test("nothing goes down while a pod has data outside its volumes", async () => {
  const room = new Room();
  room.refuseUnkept = () => Promise.reject(new Error("the pod would lose data"));
  await expect(room.does("off --yes")).rejects.toThrow("the pod would lose data");
  expect(room.log).toEqual([]);
});
