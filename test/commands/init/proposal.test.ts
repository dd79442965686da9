/**
 * What `init` proposes and offers, for the hardware of the five example stacks and its neighbours.
 */
import { expect, test } from "vitest";
import { parseInit, parseMachine } from "#commands/init/arguments";
import { cephCapacity, describeShortage } from "#commands/init/backups";
import { siteFiles } from "#commands/init/files";
import { type Candidate, roleFaults } from "#commands/init/fit";
import { acceptsCeph, chooseVirtualIp } from "#commands/init/offers";
import { parseFacts } from "#commands/init/plan";
import {
  kubernetesWarning,
  proposeRoles,
  renderProposal,
  storageCandidates,
  withMonitoringWhereItFits,
} from "#commands/init/proposal";
import { subjectsOf } from "#commands/trust/subjects";

interface Hardware {
  /** As the kernel reports it. */
  readonly memoryMiB: number;
  readonly cpus?: number;
  readonly sdCard?: true;
  readonly emptyDisk?: true;
  readonly address?: string;
}

const pi2: Hardware = { memoryMiB: 1845, sdCard: true };
const pi4: Hardware = { memoryMiB: 3792, sdCard: true };
const pc: Hardware = { memoryMiB: 15_900 };
const withDisk: Hardware = { ...pc, emptyDisk: true };
const vps: Hardware = { memoryMiB: 3800, cpus: 2, address: "5.9.10.11" };
const times = (count: number, hardware: Hardware) => Array.from({ length: count }, () => hardware);

function candidates(all: readonly Hardware[], attributes = ""): Candidate[] {
  return all.map(({ memoryMiB, cpus = 4, sdCard, address }, index) => ({
    host: parseMachine(`n${index}=${address ?? `192.168.1.${index + 11}`}${attributes}`),
    facts: parseFacts(
      `@capacity ${cpus} 25000000 other /dev/a\n@memoryKiB ${memoryMiB * 1024}\n${sdCard ? "@sdCard yes" : ""}`,
    ),
  }));
}

const rolesOf = (machines: readonly Candidate[]) =>
  machines.map(({ host }) => host.roles.map((role) => role[0]).join("")).join(" ");

const inventoryOf = (machines: readonly Candidate[], address?: string) => ({
  file: "home.yaml",
  text: siteFiles(
    "home",
    machines.map(({ host }) => host),
    "schema.json",
    "none",
    undefined,
    { virtualIp: address },
  )["stacks/home.yaml"]!,
});

// "c" is a control plane, and "w" a worker.
test.each<[string, Hardware[], roles: string, storageHosts: number]>([
  ["optiplex", [...times(6, withDisk), ...times(2, { memoryMiB: 7800 })], "cw cw cw w w w w w", 6],
  ["trio", times(3, withDisk), "cw cw cw", 3],
  [
    "towers",
    [{ ...withDisk, memoryMiB: 32_000 }, withDisk, { ...vps, emptyDisk: true }],
    "cw cw cw",
    0,
  ],
  ["maas", [{ memoryMiB: 3800 }, ...times(3, { memoryMiB: 7800 })], "cw cw cw w", 0],
  ["pi", times(4, pi4), "c w w w", 0],
  ["pi with 2 GB", times(4, pi2), "c w w w", 0],
  ["two boards with 2 GB", times(2, pi2), "c w", 0],
  ["two boards with 4 GB", times(2, pi4), "cw w", 0],
  ["boards that boot from SSDs", times(4, { memoryMiB: 3792 }), "cw cw cw w", 0],
  ["boards and one PC", [pi4, pi4, pc], "w w cw", 0],
  ["a first machine with one CPU", [{ ...pc, cpus: 1 }, pc, pc, pc], "w cw cw cw", 0],
  [
    "empty disks without the memory for Ceph",
    times(3, { memoryMiB: 2900, emptyDisk: true }),
    "cw cw cw",
    0,
  ],
])("%s gets a valid site that fits", (_, hardware, roles, storageHosts) => {
  const proposed = proposeRoles(candidates(hardware));
  expect(rolesOf(proposed)).toBe(roles);
  expect(roleFaults(proposed)).toEqual([]);
  expect(subjectsOf(inventoryOf(proposed)).size).toBe(hardware.length);
  const hasEmptyDisk = (name: string) => hardware[Number(name.slice(1))]!.emptyDisk === true;
  expect(storageCandidates(proposed, hasEmptyDisk)).toHaveLength(storageHosts);
});

test("the table has a reason for each machine", () =>
  expect(renderProposal(proposeRoles(candidates(times(3, pi2))))).toEqual([
    "HOST  MEMORY   SYSTEM ON  ROLES          WHY",
    "n0    1.8 GiB  SD card    control-plane  too little memory for applications beside the control plane",
    "n1    1.8 GiB  SD card    worker         SD cards are too slow for three members of etcd",
    "n2    1.8 GiB  SD card    worker         SD cards are too slow for three members of etcd",
  ]));

test("too little memory is a fault, also for roles that are written out", () => {
  const fault =
    "n0 has 1845 MiB of memory; its roles need 2212: give it more, or move one of its roles to another machine";
  expect(roleFaults(proposeRoles(candidates([pi2])))).toEqual([fault]);
  expect(roleFaults(proposeRoles(candidates([pi2, pc], ",control-plane,worker")))).toEqual([fault]);
});

test("roles that are written out stay, and a site without Kubernetes is pointed out", () => {
  const machines = proposeRoles(candidates(times(3, withDisk), ",storage"));
  expect(rolesOf(machines)).toBe("s s s");
  expect(kubernetesWarning(machines.map(({ host }) => host))).toContain("without Kubernetes");
  expect(kubernetesWarning([{ roles: [] }])).toBeUndefined();
  expect(kubernetesWarning([{ roles: ["storage"] }, { roles: ["control-plane"] }])).toBeUndefined();
});

test.each<[Hardware[], string | undefined]>([
  [times(2, pc), "cwm w"],
  [times(4, pi2), "c wm w w"],
  [[{ memoryMiB: 2300 }, pc], "cw wm"],
  [[{ memoryMiB: 2300 }], undefined],
])("monitoring goes where it fits: %j", (hardware, roles) => {
  const monitored = withMonitoringWhereItFits(proposeRoles(candidates(hardware)));
  expect(monitored && rolesOf(monitored)).toBe(roles);
});

/** @param typed the answers; without any, nobody is there */
function dialogueWith(...typed: string[]) {
  const said: string[] = [];
  const ask = () => Promise.resolve(typed.shift() ?? expect.fail("one question too many"));
  return { said, say: (line: string) => void said.push(line), ...(typed.length > 0 && { ask }) };
}
const argsOf = (options: string) => {
  const args = parseInit(["home", "a", ...options.split(" ").filter(Boolean)]);
  return "site" in args ? args : expect.fail("no site");
};
const disks = ["a", "b", "c"].map((host) => ({
  host,
  bytes: { [`/dev/disk/by-id/${host}`]: 2 ** 42 },
}));

test.each<[string, string[], boolean]>([
  ["", ["", "yes"], true],
  ["", ["no"], false],
  ["", [], false],
  ["--yes", ["yes"], false],
  ["--yes --ceph yes", [], true],
])("with %j and the answers %j, Ceph is accepted: %s", async (options, typed, isAccepted) => {
  const dialogue = dialogueWith(...typed);
  expect(await acceptsCeph(argsOf(options), disks, dialogue)).toBe(isAccepted);
  expect(dialogue.said.join("\n")).toMatch(
    /20 times as long[^]*c: \/dev\/disk\/by-id\/c \(4.0 TiB\)/,
  );
});

test("--ceph is refused where it cannot apply", async () => {
  await expect(acceptsCeph(argsOf("--ceph yes"), [], dialogueWith())).rejects.toThrow(
    "three machines",
  );
  expect(() => argsOf("b,worker --ceph yes")).toThrow("add `,storage`");
  expect(() => argsOf("--ceph maybe")).toThrow("write yes or no");
});

test("a virtual IP is offered to three control planes, until the answer is valid", async () => {
  const choose = (count: number, options: string, dialogue: ReturnType<typeof dialogueWith>) => {
    const machines = proposeRoles(candidates(times(count, pc)));
    const validate = (address: string) => subjectsOf(inventoryOf(machines, address));
    return chooseVirtualIp(
      argsOf(options),
      machines.map(({ host }) => host),
      validate,
      dialogue,
    );
  };
  const dialogue = dialogueWith("192.168.1.12", "192.168.1.5");
  expect(await choose(3, "", dialogue)).toBe("192.168.1.5");
  expect(dialogue.said.at(-1)).toContain("is the address of hosts.n1");
  expect(await choose(3, "--yes", dialogueWith("192.168.1.5"))).toBeUndefined();
  expect(await choose(2, "", dialogueWith("192.168.1.5"))).toBeUndefined();
  await expect(choose(2, "--virtual-ip 192.168.1.5", dialogueWith())).rejects.toThrow(
    "no second host",
  );
});

test("the backups' disk is compared with what the volumes can hold", () => {
  const hosts = disks.map(({ host, bytes }) =>
    parseMachine(`${host}=a,storage,${Object.keys(bytes)[0]}`),
  );
  const found = new Map(
    disks.map(({ host, bytes }) => [
      host,
      { architecture: "", memory: 8, emptyDisks: [], diskBytes: bytes },
    ]),
  );
  const capacity = cephCapacity(hosts, found);
  expect(describeShortage("a:/srv", 2 ** 37, capacity)).toMatch(
    /^a:\/srv has 128 GiB free, and the volumes can hold 4.0 TiB/,
  );
  expect(describeShortage("a:/srv", 2 ** 41, capacity)).toBeUndefined();
});
