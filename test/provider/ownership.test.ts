/**
 * Whose a host is, from its record and a state. test/provider/ownership-engine.test.ts has the
 * runs.
 */
import { expect, test } from "vitest";
import type { HostAccess } from "../../provider/access";
import { describeMissedRun, missedRun, nextRecord } from "../../provider/ownership/older-state";
import { describeRefusal, isForeign } from "../../provider/ownership/owner";
import { parseRecord, readRecord, releaseHost, writeRecord } from "../../provider/ownership/record";
import { emptyState, parseState } from "../../provider/stack-state";
import { StandInHost } from "../components/kubernetes/stand-in-host";
import { exportedState } from "../support/states";

const access: HostAccess = {
  host: "nuc",
  address: "192.168.1.11",
  port: 22,
  user: "me",
  hostKey: "ssh-ed25519 AAAA",
};
const identity = "2026-11-01T09:00:00.123456789Z";
const stateWith = (given: Parameters<typeof exportedState>[0]) =>
  parseState(exportedState({ created: identity, machines: [access], ...given }));
const own = stateWith({});
const copy = stateWith({ created: "2026-11-01T09:00:00.123456788Z" });

/** As Croft 0.5.0 wrote it on a control plane. */
const formerRun = {
  startedAt: "2026-12-01T09:59:00.000Z",
  releases: ["wiki"],
  workstation: "desk",
};
const run = { ...formerRun, identity, stack: "home", folder: "/home/me/site" };
const hostWith = (record: object | string, isSetUp = true) => ({
  access,
  record: parseRecord(typeof record === "string" ? record : JSON.stringify(record), isSetUp),
});

test.each([
  ["a fresh machine", hostWith("", false), [false, false, false]],
  ["a host with a record", hostWith(run), [false, true, true]],
  ["a host that a killed run has only claimed", hostWith(run, false), [false, true, true]],
  ["a control plane of 0.5.0", hostWith(formerRun), [false, false, true]],
  ["a worker of 0.5.0", hostWith(""), [false, false, true]],
  ["a host with a damaged record", hostWith("{"), [false, false, true]],
  ["a host that 0.5.0 has destroyed", hostWith(formerRun, false), [false, false, false]],
  ["a replaced machine", hostWith({ released: true }), [false, false, false]],
])(
  "%s is foreign to the owner, another state with the host, and a new stack: %#",
  (_, host, expected) =>
    expect([own, copy, emptyState].map((state) => isForeign(state, host, {}))).toEqual(expected),
);

test("a host without a record is not recognised by its name", () => {
  const elsewhere = { ...access, address: "192.168.1.21", hostKey: "ssh-ed25519 BBBB" };
  const states = [elsewhere, { ...elsewhere, hostKey: access.hostKey }].map((machine) =>
    stateWith({ machines: [machine] }),
  );
  expect(states.map((state) => isForeign(state, hostWith(""), {}))).toEqual([true, false]);
});

test("a consent holds for one machine and one owner", () => {
  const [, consent] = /CROFT_TAKE_OVER=(\S+)/.exec(describeRefusal("copy", [hostWith(run)]))!;
  const hosts = [
    hostWith(run),
    hostWith({ ...run, identity: "2027" }),
    { ...hostWith(run), access: { ...access, hostKey: "ssh-ed25519 BBBB" } },
  ];
  expect(hosts.map((host) => isForeign(copy, host, { CROFT_TAKE_OVER: consent }))).toEqual([
    false,
    true,
    true,
  ]);
});

test("the refusal names each owner, and a host's text stays text", () => {
  const hosts = [hostWith({ ...run, workstation: "\x1b[2J" }), hostWith(formerRun), hostWith("")];
  expect(describeRefusal("copy", hosts).split("\n").slice(0, 3)).toEqual([
    "nuc belongs to the stack home of /home/me/site, which last ran at 2026-12-01 09:59:00 UTC on \\u{1b}[2J.",
    "nuc belongs to a stack of an older Croft, which last ran at 2026-12-01 09:59:00 UTC on desk.",
    "nuc belongs to a stack of an older Croft, or has lost the record of its stack.",
  ]);
});

test("a state that was saved before the last run of 0.5.0 began is older", () => {
  const older = stateWith({ time: "2026-12-01T10:58:00+01:00" });
  expect([own, older].map((state) => missedRun(state, hostWith(formerRun)))).toEqual([
    undefined,
    formerRun,
  ]);
  expect(describeMissedRun(formerRun, older)).toContain(
    "the last run, at 2026-12-01 09:59:00 UTC on desk. Releases that only the newer state knows: wiki.",
  );
});

test("of two stacks that have found a host free, only the first gets it", async () => {
  const host = new StandInHost();
  const free = await readRecord(host, access);
  const recordOf = (stack: string, state = own) =>
    nextRecord({ stack, startedAt: run.startedAt, formerStateTime: "" }, state, {
      access,
      record: free,
    });
  await writeRecord(host, access, free, recordOf("home"));
  await expect(writeRecord(host, access, free, recordOf("copy", copy))).rejects.toThrow(
    "another run has just recorded itself",
  );
  expect((await readRecord(host, access)).run).toMatchObject({ stack: "home", identity });
  await releaseHost(host, access);
  expect(await readRecord(host, access)).toEqual(free);
});

test("a replaced machine is free although it is still set up", async () => {
  const host = new StandInHost({}, { "needrestart/conf.d/50-croft.conf": "" });
  expect((await readRecord(host, access)).isInUse).toBe(true);
  await releaseHost(host, access);
  expect((await readRecord(host, access)).isInUse).toBe(false);
});
