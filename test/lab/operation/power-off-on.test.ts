/**
 * The whole site goes off and comes back by one command each, and a host that hangs gets its power
 * back. A simulated switch stops and starts the twin's containers. Not proved here: real outlets,
 * and firmware that starts a machine when its power returns.
 *
 * CROFT_LAB_STACK=NAME uses another stack than the lab's, which must be up and have a web app on
 * port 80.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { PowerStrip } from "../support/devices";
import { Machines } from "../support/machines";
import { theWebApp } from "../support/served";
import { eventually, LabSite } from "../support/site";

const stack = process.env["CROFT_LAB_STACK"] ?? "lab";
let site: LabSite;
let page: string;
let strip: PowerStrip;
let names: readonly string[];
let overlay: string;
let before: string;
beforeAll(async () => {
  site = await LabSite.open(stack);
  const machines = await Machines.of(stack);
  ({ names } = machines);
  strip = new PowerStrip(machines);
  await strip.start();
  overlay = site.environment["CROFT_OVERLAY"]!;
  before = readFileSync(overlay, "utf8");
  writeFileSync(overlay, strip.plugIn(before));
  site.environment["CROFT_DIGITAL_LOGGERS_PASSWORD"] = strip.password;
  expect(await site.preview(), "outlets are no resources").toEqual([]);
  page = await site.output("page");
});
afterAll(() => writeFileSync(overlay, before));

/** Runs the command. @returns what it says, and how long it took */
async function power(...words: readonly string[]) {
  const args = ["dist/program/croft.js", "power", ...words, "--stack", stack, "--yes"];
  const began = performance.now();
  const { code, stdout, stderr } = await site.run("node", args, 1200);
  const seconds = Math.round((performance.now() - began) / 1000);
  expect(code, stdout + stderr).toBe(0);
  return { stdout, seconds };
}

/** Hosts that are switched together, from what the command says it will do. */
const stagesIn = (said: string, act: string) =>
  [...said.matchAll(new RegExp(`^\\d+\\. ${act} (.*)$`, "gm"))].map(([, hosts = ""]) =>
    hosts.split(", "),
  );

/** Expects that since the last time, outlets were switched in these stages, and no others. */
function expectSwitched(stages: readonly (readonly string[])[], to: "on" | "off"): void {
  const log = strip.log.splice(0);
  const seen = stages.map((stage) => log.splice(0, stage.length).sort());
  expect(seen).toEqual(stages.map((stage) => stage.map((host) => `${host} ${to}`).sort()));
  expect(log).toEqual([]);
}

let stages: string[][];

test("off: everything shuts down and loses its power, and the web app is gone", async () => {
  await theWebApp(site, 60);
  const { stdout, seconds } = await power("off");
  console.log(`${stack}: off after ${seconds} s`);
  expect(stdout).toMatch(/^1\. tell Ceph to leave all data where they are\n2\. shut down /);
  stages = stagesIn(stdout, "shut down");
  expect(stages.flat().sort()).toEqual([...names].sort());
  expectSwitched(stages, "off");
  for (const name of names) expect(stdout).toContain(`\n${name}: off, without power\n`);
  expect(await site.fetch(page)).toBeUndefined();
});

test("meanwhile, preview and up say so in one sentence, with the command that ends it", async () => {
  for (const run of ["preview", "up"]) {
    const words = [run, "--non-interactive", ...(run === "up" ? ["--yes"] : [])];
    const { code, stdout, stderr } = await site.run("pulumi", words);
    expect(code).not.toBe(0);
    const said = `the site is switched off ("npx croft power on --stack ${stack}" switches it on)`;
    // Once for its resource, and once at the end.
    expect((stdout + stderr).split(said).length - 1, stdout + stderr).toBeLessThanOrEqual(2);
    expect(stdout + stderr).toContain(said);
    expect(stdout).not.toMatch(/connecting: /);
  }
});

test("on: the other way round, and the end is a web app that counts on", async () => {
  const { stdout, seconds } = await power("on");
  console.log(`${stack}: the page answers after ${seconds} s`);
  expectSwitched([...stages].reverse(), "on");
  expect(stdout.trimEnd().split("\n").at(-1)).toBe("site: the cluster and all web apps answer");
  expect(await site.fetch(page)).toMatch(/visit <b>\d+<\/b>/);
  await site.quiet(300);
});

test("a host that hangs loses its power at once, and starts when it returns", async () => {
  const host = names.at(-1)!;
  await site.on(host, "touch /run/before");
  await power("cycle", host);
  expect(strip.log.splice(0)).toEqual([`${host} off`, `${host} on`]);
  await eventually(`${host}, rebooted`, 120, () =>
    site.on(host, "test ! -e /run/before && echo yes").catch(() => undefined),
  );
  await site.quiet(300);
});

test("with one node dead, `off` names the quorums that another would cost, before it asks", async () => {
  const [next, dead] = names.slice(-2) as [string, string];
  const off = () =>
    site.run("node", ["dist/program/croft.js", "power", "off", next, "--stack", stack]);
  expect((await off()).stdout).not.toContain("should not go down");
  await site.lab("fault", "crash", dead);
  try {
    await expect
      .poll(async () => (await off()).stdout, { timeout: 240_000 })
      .toMatch(
        new RegExp(
          `! ${next} should not go down now: etcd would lose its quorum.*${dead} down[^]*Ceph cannot spare[^]*Nothing was changed`,
        ),
      );
  } finally {
    await site.lab("fault", "start", dead);
  }
  await site.quiet(300);
});
