/**
 * The engine or its provider is killed at random points of a bring-up and of changes, on a small
 * separate site. A later run always completes, and nothing half done is left.
 * CROFT_TEST_KILLS=NUMBER and CROFT_TEST_SEED=NUMBER choose other points. Not proved here: the same
 * in the cluster and storage layers, where cluster/worker-join-leave kills the engine.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { seedOr } from "../../support/seed";
import { DISTURB } from "../support/disturbance";
import { Random } from "../support/random";
import { LabSite } from "../support/site";

const hosts = ["front", "one", "two"];
const kills = Number(process.env["CROFT_TEST_KILLS"] ?? 15);
const random = new Random(seedOr(1));

interface Point {
  readonly victim: "engine" | "provider";
  /** Percent of the time that a complete run takes on this machine. */
  readonly percent: number;
}
const points = Array.from({ length: kills }, (): Point => ({
  victim: random.pick(["engine", "provider"]),
  percent: 5 + random.next(90),
}));
const bringUp = points.slice(0, Math.ceil(kills / 5));
const changes = points.slice(bringUp.length);

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.raise("small");
});
afterAll(() => site.lab("down"));

/** Seconds that a complete run takes. */
let upSeconds: number;

async function timed(work: () => Promise<unknown>): Promise<number> {
  const began = Date.now();
  await work();
  return (Date.now() - began) / 1000;
}

const disturb = () => Promise.all(hosts.map((host) => site.on(host, DISTURB)));

/** The plugin's process among an engine's children; undefined once the engine has ended. */
async function providerOf(engine: ChildProcess): Promise<number | undefined> {
  while (engine.exitCode === null) {
    const args = ["-P", String(engine.pid), "-f", "pulumi-resource-croft"];
    const found = Number((await site.run("pgrep", args)).stdout);
    if (found > 0) return found;
    await sleep(100);
  }
  return undefined;
}

/** Whether the process still existed: a provider ends a moment before its engine. */
function wasKilled(pid: number): boolean {
  try {
    return process.kill(pid, "SIGKILL");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ESRCH") return false;
    throw error;
  }
}

/** Kills a run at this point. @returns false if the run has completed before that */
async function killedRun({ victim, percent }: Point): Promise<boolean> {
  const engine = spawn("pulumi", ["up", "--yes", "--skip-preview", "--non-interactive"], {
    env: site.environment,
    stdio: "ignore",
  });
  const ended = new Promise((resolve) => engine.once("exit", resolve));
  const pid = victim === "engine" ? engine.pid : await providerOf(engine);
  await Promise.race([ended, sleep((upSeconds * 1000 * percent) / 100)]);
  const killed = pid !== undefined && engine.exitCode === null && wasKilled(pid);
  const code = await ended;
  if (!killed) expect(code, "the exit code of a run that was not killed").toBe(0);
  // Releases the lock of the dead engine.
  await site.run("pulumi", ["cancel", "--yes"]);
  return code !== 0;
}

/**
 * A run that completes first is repeated with an earlier point.
 * @param undo gives the next run work to do
 */
async function expectKilled(
  { victim, percent }: Point,
  undo: () => Promise<unknown>,
): Promise<void> {
  for (const divisor of [1, 2, 4]) {
    if (await killedRun({ victim, percent: percent / divisor })) return;
    await undo();
  }
  expect.fail(`no kill of the ${victim} has interrupted a run`);
}

async function recreateHosts(): Promise<void> {
  for (const command of ["down", "hosts"]) await site.lab(command);
}

/**
 * Temporary files of interrupted writes, unfinished packages, and units that a dead run has left.
 * The firewall's two units belong to the site.
 */
const HALF_DONE = `
find / /var -xdev -name '.*.croft' 2>/dev/null
dpkg --audit
systemctl list-units --plain --no-legend 'croft-*' |
  sed -E '/^croft-firewall(-watchdog)?[.]service +loaded +active /d'`;

async function completes(): Promise<void> {
  await site.up();
  expect((await site.preview()).map(({ kind, name }) => `${kind} ${name}`)).toEqual([]);
  for (const host of hosts) expect(`${host}: ${await site.on(host, HALF_DONE)}`).toBe(`${host}: `);
}

describe("a change", () => {
  beforeAll(async () => {
    await disturb();
    upSeconds = await timed(() => site.up());
  });

  // Only every fifth is followed by a run that completes, so that the others start from half
  // repaired sites.
  test.each(changes.map((point, i) => ({ ...point, i })))(
    "with the $victim killed at $percent %",
    async ({ i, ...point }) => {
      await disturb();
      await expectKilled(point, disturb);
      if (i % 5 === 4 || i === changes.length - 1) await completes();
    },
  );
});

describe("a bring-up", () => {
  beforeAll(async () => {
    await recreateHosts();
    upSeconds = await timed(() => site.up());
    await recreateHosts();
  });

  // Each one continues where the one before was killed.
  test.each(bringUp)("with the $victim killed at $percent %", (point) =>
    expectKilled(point, () => completes().then(recreateHosts)),
  );

  test("completes after it was killed repeatedly", completes);
});
