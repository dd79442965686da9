import { beforeAll, describe, expect, test } from "vitest";
import type { HostAccess } from "../../provider/access";
import { Outages } from "../../provider/ssh/outages";
import { openSession } from "./support/sessions";
import { Sshd } from "./support/sshd";
import { has } from "../support/prerequisites";

// Not proved here: jump hosts over a slow or lossy network.

/** A name that only the jump host can resolve, so whoever reaches it has come through there. */
const hidden = "inner.croft.test";
const sees = { "/etc/hosts": `127.0.0.1 localhost ${hidden}\n` };

async function failure(request: Promise<unknown>): Promise<Error> {
  return request.then(
    () => expect.fail("it did not fail"),
    (error: Error) => error,
  );
}

describe.runIf(has("sshd"))("a host behind a jump host", () => {
  let gate: Sshd;
  let inner: Sshd;
  let jump: HostAccess;
  let access: HostAccess;
  beforeAll(async () => {
    gate = await Sshd.start({ sees });
    inner = await Sshd.start({ userOf: gate });
    jump = gate.access("gate");
    access = { ...inner.access("inner"), address: hidden, jump };
  });

  test("is reached through it, and not directly", async () => {
    const { session } = openSession(gate);
    const answer = await session.probe(access, { text: 'fact from "$SSH_CONNECTION"' });
    expect(answer.facts["from"]).toMatch(new RegExp(`^127.0.0.1 \\d+ 127.0.0.1 ${inner.port}$`));
    const direct = { ...inner.access("inner"), address: hidden };
    const { session: other } = openSession(gate, { waitForHost: false });
    expect((await failure(other.probe(direct, { text: "true" }))).message).toMatch(
      /^inner \(root@inner\.croft\.test:\d+\): connecting: getaddrinfo/,
    );
  });

  // Broken by: connecting to the jump host again for each host behind it.
  test("shares the jump host's connection with commands on the jump host and with other hosts behind it", async () => {
    const { session } = openSession(gate);
    const before = [gate.connections(), inner.connections()];
    const script = { text: "sleep 0.5; fact ok 1" };
    await Promise.all([
      session.probe(jump, script),
      session.probe(access, script),
      session.run(access, script),
      session.run({ ...access, address: "localhost", host: "second" }, script),
      session.run(jump, script),
    ]);
    expect([gate.connections(), inner.connections()]).toEqual([before[0]! + 1, before[1]! + 2]);
  });

  test("can be a jump host itself", async () => {
    const { session } = openSession(gate);
    const last = { ...inner.access("last"), jump: access };
    expect((await session.probe(last, { text: "fact ok 1" })).facts).toEqual({ ok: "1" });
  });

  test("has a pinned key, and so has the jump host", async () => {
    const { session } = openSession(gate);
    const strange = { ...access, hostKey: inner.otherKey };
    const said = (await failure(session.probe(strange, { text: "true" }))).message;
    expect(said).toContain("inner (root@inner.croft.test");
    expect(said).toContain("checking its host key: expected");
    const behindStranger = { ...access, jump: { ...jump, hostKey: gate.otherKey } };
    const { session: other } = openSession(gate);
    expect((await failure(other.probe(behindStranger, { text: "true" }))).message).toMatch(
      /^inner \(.*\): connecting through gate: gate cannot be reached$/,
    );
  });

  test("is named in the error, and so is the jump host, with the cause", async () => {
    const off = await Sshd.make({ userOf: gate });
    const { session, pool } = openSession(gate, { waitForHost: false });
    const behind = { ...access, jump: off.access("gate") };
    const error = await failure(session.probe(behind, { text: "true" }));
    const { message } = (await new Outages(pool).explain(error)) as Error;
    expect(message).toMatch(/^2 hosts are unreachable:\n/);
    expect(message).toMatch(/inner \(.*\): connecting through gate: gate cannot be reached\n/);
    expect(message).toMatch(/gate \(root@127.0.0.1:\d+\): connecting: .*ECONNREFUSED/);
  });

  test("fails a read if it is off, but a change waits for it", async () => {
    const off = await Sshd.make({ userOf: gate });
    const { session } = openSession(gate, { waitForHost: false });
    const behind = { ...off.access("inner"), jump };
    expect((await failure(session.probe(behind, { text: "true" }))).message).toMatch(
      /^inner \(.*\): connecting through gate: from there: .*refused/i,
    );
    const change = openSession(gate);
    const waiting = change.session.run(behind, { text: "fact up yes" });
    setTimeout(() => void off.start(), 700);
    expect((await waiting).facts).toEqual({ up: "yes" });
  });

  test("is not contacted if the jump host is declared offline", async () => {
    const { session } = openSession(gate);
    const behind = { ...access, jump: { ...jump, offline: true } };
    expect((await failure(session.probe(behind, { text: "true" }))).message).toBe(
      'gate: declared "state: offline" in the inventory, so not contacted',
    );
  });

  test("needs a jump host that allows forwarding, and the error says so", async () => {
    const strict = await Sshd.start({ userOf: gate, config: ["AllowTcpForwarding no"] });
    const { session } = openSession(gate);
    const behind = { ...inner.access("inner"), jump: strict.access("strict") };
    expect((await failure(session.probe(behind, { text: "true" }))).message).toContain(
      'connecting through strict: from there: open failed; sshd on the jump host needs "AllowTcpForwarding yes"',
    );
  });
});
