import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parseTrust } from "#commands/trust/command";
import { trust } from "#commands/trust/trust";
import { layers } from "#components/layers";
import { loadSite } from "#inventory/load";
import { Sshd } from "../../provider/support/sshd";
import { has } from "../../support/prerequisites";

// Not proved here: the prompt of a real terminal.

test("a stack without an inventory is named, with the one that was probably meant", async () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-trust-"));
  writeFileSync(join(folder, "Pulumi.home.yaml"), "config: {}\n");
  const around = { project: folder, env: {}, say: () => undefined };
  const asked = (stack: string) => trust(parseTrust(["--stack", stack]), around);
  await expect(asked("hoem")).rejects.toThrow(
    "stack hoem: its inventory stacks/hoem.yaml does not exist; did you mean home?",
  );
  await expect(asked("home")).rejects.toThrow(
    "stack home: its inventory stacks/home.yaml does not exist; write it, or correct croft:inventory in Pulumi.home.yaml",
  );
  rmSync(folder, { recursive: true });
});

describe.runIf(has("sshd"))("fetching host keys", () => {
  const project = mkdtempSync(join(tmpdir(), "croft-trust-"));
  const path = join(project, "home.yaml");
  /** A name that only the gate can resolve. */
  const hidden = "inner.croft.test";
  let gate: Sshd;
  let inner: Sshd;
  let off: Sshd;
  afterAll(() => rmSync(project, { recursive: true }));
  beforeAll(async () => {
    gate = await Sshd.start({ sees: { "/etc/hosts": `127.0.0.1 localhost ${hidden}\n` } });
    inner = await Sshd.start({ userOf: gate });
    off = await Sshd.make();
    writeFileSync(join(project, "Pulumi.yaml"), "name: croft\n");
    writeFileSync(join(project, "Pulumi.home.yaml"), "config:\n  croft:inventory: home.yaml\n");
  });

  const inventory = (more: { gate?: string; inner?: string; extra?: string } = {}) => `site: home
defaults: 2027
classes: { box: { architecture: amd64 } }
hosts:
  # The way in.
  gate: { class: box, address: 127.0.0.1, port: ${gate.port}, behind: one, mesh: 10.66.0.1${more.gate ? `, hostKey: ${more.gate}` : ""} }
  inner:
    class: box
    address: ${hidden} # on its own network
    port: ${inner.port}
    jump: gate
    mesh: 10.66.0.2
${more.inner ? `    hostKey: ${more.inner}\n` : ""}${more.extra ?? ""}mesh: { kind: tinc, network: 10.66.0.0/24 }
`;

  /** As ssh-keygen prints it: our own calculation must not check itself. */
  const printOf = (sshd: Sshd, key = "host") =>
    execFileSync("ssh-keygen", ["-lf", join(sshd.folder, `${key}.pub`)], {
      encoding: "utf8",
    }).split(" ")[1]!;

  /** Runs it on an inventory. @param answers to its questions, in order; absent: nobody is there */
  async function run(text: string, args: readonly string[], answers?: readonly string[]) {
    writeFileSync(path, text);
    const said: string[] = [];
    const left = [...(answers ?? [])];
    const complete = await trust(parseTrust(["--stack", "home", ...args]), {
      project,
      env: gate.environment,
      say: (line) => said.push(line),
      ...(answers
        ? { ask: () => Promise.resolve(left.shift() ?? expect.fail("one question more")) }
        : {}),
    });
    expect(left).toEqual([]);
    return { complete, said: said.join("\n"), written: readFileSync(path, "utf8") };
  }

  test("all hosts, one behind the other: keys are shown, confirmed and written", async () => {
    const before = inventory();
    const { complete, said, written } = await run(before, [], ["yes", printOf(inner)]);
    expect(complete).toBe(true);
    expect(said).toBe(
      [
        `gate (127.0.0.1 port ${gate.port}) shows ED25519 ${printOf(gate)}`,
        "gate: written into home.yaml",
        `inner (${hidden} port ${inner.port}) shows ED25519 ${printOf(inner)}`,
        "inner: written into home.yaml",
      ].join("\n"),
    );
    expect(written).toBe(inventory({ gate: gate.hostKey, inner: inner.hostKey }));
    expect(loadSite(layers, { inventory: "home.yaml", project }).hosts).toHaveLength(2);
  });

  test("an unchanged pinned key causes no question and no change", async () => {
    const text = inventory({ gate: gate.hostKey, inner: inner.hostKey });
    const { complete, said, written } = await run(text, [], []);
    expect([complete, written]).toEqual([true, text]);
    expect(said).toBe(`gate: ${printOf(gate)}, as pinned\ninner: ${printOf(inner)}, as pinned`);
  });

  // Broken by: taking silence, or anything but yes, for consent.
  test.each(["", "n", "no", "yes please"])("the answer %j means no", async (answer) => {
    const text = inventory();
    const { complete, said, written } = await run(text, ["gate"], [answer]);
    expect([complete, written]).toEqual([false, text]);
    expect(said).toContain("gate: refused: not confirmed");
  });

  test("a pasted fingerprint of another key is refused", async () => {
    const { said, written } = await run(inventory(), ["gate"], [printOf(gate, "other")]);
    expect(said).toContain("gate: refused: the fingerprints differ");
    expect(written).toBe(inventory());
  });

  test("if nobody is there, only a fingerprint confirms a key", async () => {
    const none = await run(inventory(), ["gate"]);
    expect(none.complete).toBe(false);
    expect(none.said).toContain("there is nobody to confirm it");
    const right = await run(inventory(), [`--fingerprint=gate=${printOf(gate)}`]);
    expect(right.written).toBe(inventory({ gate: gate.hostKey }));
    const wrong = await run(inventory(), [`--fingerprint=gate=${printOf(gate, "other")}`]);
    expect([wrong.complete, wrong.written]).toEqual([false, inventory()]);
    expect(wrong.said).toContain(`gate: refused: --fingerprint says ${printOf(gate, "other")}`);
  });

  test("a changed key is refused with advice, and replaced only with --replace", async () => {
    const text = inventory({ gate: gate.otherKey });
    const { complete, said, written } = await run(text, ["gate"], []);
    expect([complete, written]).toEqual([false, text]);
    expect(said).toContain(
      `gate: refused: its key has changed from ${printOf(gate, "other")} (pinned) to ${printOf(gate)}.`,
    );
    expect(said).toContain("npx croft trust --stack home --replace gate");
    const replaced = await run(text, ["--replace", "gate"], ["yes"]);
    expect(replaced.said).toContain(`${printOf(gate)}, in place of ${printOf(gate, "other")}`);
    expect(replaced.written).toBe(inventory({ gate: gate.hostKey }));
  });

  test("a jump host is not used if its key is not trusted yet, or is not the pinned one", async () => {
    const unknown = await run(inventory(), ["inner"], []);
    expect(unknown.said).toBe(
      "inner: key not fetched: it is reached through gate, whose key is not trusted yet",
    );
    const stranger = await run(inventory({ gate: gate.otherKey }), ["inner"], []);
    expect(stranger.said).toMatch(
      /^inner: key not fetched: gate \(.*\): checking its host key: expected/,
    );
  });

  test("a host that does not answer does not keep the others' keys from being fetched", async () => {
    const dead = `  attic: { class: box, address: 127.0.0.1, port: ${off.port}, behind: two, mesh: 10.66.0.3 }\n`;
    const idle = `  den: { class: box, address: 127.0.0.1, port: 1, behind: three, mesh: 10.66.0.4, state: offline }\n`;
    const { complete, said, written } = await run(
      inventory({ extra: dead + idle }),
      [],
      ["yes", "yes"],
    );
    expect(complete).toBe(false);
    expect(said).toMatch(
      /^attic: key not fetched: attic \(.*\): fetching its host key: .*ECONNREFUSED/,
    );
    expect(said).toContain("den: declared offline, skipped");
    expect(written).toBe(
      inventory({ gate: gate.hostKey, inner: inner.hostKey, extra: dead + idle }),
    );
  });

  test("two hosts with one key are refused", async () => {
    const clone = `  clone: { class: box, address: localhost, port: ${gate.port}, behind: four, mesh: 10.66.0.3 }\n`;
    const { said } = await run(inventory({ gate: gate.hostKey, extra: clone }), ["clone"], []);
    expect(said).toContain(`clone: refused: ${printOf(gate)} is also the key of gate.`);
  });

  test("other faults of the inventory are reported first, and unknown hosts are named", async () => {
    const text = inventory().replace("jump: gate", "jump: gaet");
    await expect(run(text, [])).rejects.toThrow("there is no host gaet; did you mean gate?");
    await expect(run(inventory(), ["gaet"])).rejects.toThrow(
      "there is no host gaet; did you mean gate?",
    );
  });

  // Broken by: logging in to see the key, which would reveal to an unknown host which key is ours.
  test("fetching a key never logs in", async () => {
    const log = join(project, "log");
    const strict = await Sshd.start({ userOf: gate, config: ["LogLevel DEBUG1"], log });
    const text = inventory().replace(String(gate.port), String(strict.port));
    expect((await run(text, ["gate"], ["yes"])).complete).toBe(true);
    // The server still writes its log after we have disconnected.
    const ended = /Disconnected from .*\[preauth\]/;
    await expect.poll(() => readFileSync(log, "utf8"), { timeout: 10_000 }).toMatch(ended);
    const lines = readFileSync(log, "utf8");
    expect(lines).toContain("SSH2_MSG_NEWKEYS sent");
    expect(lines).not.toContain("userauth-request");
  });
});
