/**
 * A change runs on its host as a transient unit: lost connections, cancellation, time limits and
 * dead engines. The test creates a site of one host, and removes it. Not proved here: a network
 * that fails many times during one change.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, expect, test } from "vitest";
import { type Engine, TestHost } from "../support/host";

let host: TestHost;
beforeAll(async () => {
  host = await TestHost.raise();
});

/** Without the firewall and its watchdog, which always run. */
const units = () =>
  host.sh("systemctl list-units --plain --no-legend 'croft-*.service' | grep -v ^croft-firewall");

/** Starts work, and returns once it runs. */
async function begin(engine: Engine, text: string, timeoutSeconds = 300): Promise<Begun> {
  const script = { text: `progress begun; ${text}` };
  const said = engine.session.run(host.access, script, { timeoutSeconds }).then(
    ({ stdout }) => stdout,
    (error: Error) => error.message,
  );
  while (!engine.progress.includes("begun")) await sleep(20);
  return { said };
}
interface Begun {
  readonly said: Promise<string>;
}

// Broken by: running the script as a child of the connection.
test("a connection lost for 30 s during a change does not affect its result", async () => {
  const engine = host.engine();
  const { said } = await begin(engine, "echo first; sleep 40; echo last");
  await host.fault("block", "ssh");
  await sleep(30_000);
  await host.fault("unblock");
  expect(await said).toBe("first\nlast\n");
  expect(engine.progress).toContain("connection lost: reconnecting");
});

// Broken by: starting the work again after each new connection.
test("work that ended while the connection was lost is not started again", async () => {
  const engine = host.engine();
  const { said } = await begin(engine, "echo x >>/run/croft-once; sleep 1; cat /run/croft-once");
  (await engine.pool.connect(host.access, true)).destroy();
  await sleep(1_500);
  expect(await said).toBe("x\n");
  await host.sh("rm /run/croft-once");
});

test("work that never arrived is started by the next connection", async () => {
  const engine = host.engine();
  const client = await engine.pool.connect(host.access, true);
  await host.fault("block", "ssh");
  const answer = engine.session.run(host.access, { text: "echo done" });
  await sleep(20_000);
  await host.fault("unblock");
  expect((await answer).stdout).toBe("done\n");
  expect(await engine.pool.connect(host.access, true)).not.toBe(client);
});

test("cancelling ends the unit", async () => {
  const engine = host.engine();
  const { said } = await begin(engine, "sleep 300");
  engine.abort.abort();
  expect(await said).toBe(`${host.access.host}: cancelled, and stopped on the host`);
  expect(await units()).toBe("");
});

test("a timeout stops the unit, and its last output is kept", async () => {
  const { said } = await begin(host.engine(), "echo so far >&2; sleep 300", 2);
  expect(await said).toMatch(/: timed out after 2 s; last output: so far\n/);
  expect(await units()).toBe("");
});

test("a failure comes from the host's record, with exit code and last output", async () => {
  const { said } = await begin(host.engine(), "echo no luck >&2; exit 7");
  expect(await said).toBe(`${host.access.host}: exit code 7: no luck`);
});

// Broken by: leaving the work of a dead engine running.
test("the next run first ends what a killed engine has left", async () => {
  const killed = host.engine();
  const { said } = await begin(killed, "sleep 300");
  // As the kernel does for a killed process.
  (await killed.pool.connect(host.access, true)).destroy();
  killed.pool.connect = () => Promise.reject(new Error("killed"));
  expect(await said).toContain("killed");
  await sleep(500);
  expect(await units()).toContain("running");
  await host.engine().session.run(host.access, { text: "true" });
  expect(await units()).toBe("");
});

test("two running engines do not disturb each other", async () => {
  const first = await begin(host.engine(), "sleep 25; echo one");
  await sleep(22_000);
  const two = await begin(host.engine(), "echo two");
  expect(await Promise.all([first.said, two.said])).toEqual(["one\n", "two\n"]);
});

test("work that no engine follows ends by itself", async () => {
  const killed = host.engine();
  const work = killed.pool.nextWork().replace("-1", "-2");
  const { said } = await begin(killed, "sleep 300");
  (await killed.pool.connect(host.access, true)).destroy();
  killed.pool.connect = () => Promise.reject(new Error("killed"));
  await said;
  expect(await units()).toContain("running");
  await sleep(130_000);
  expect(await units()).toBe("");
  expect(await host.sh(`cat /run/croft/${work}/why`)).toBe("abandoned");
});

test("work leaves neither units nor data behind", async () => {
  const engine = host.engine();
  const answer = await engine.session.run(
    host.access,
    { text: 'fact unit "$(cat /proc/self/cgroup)"; cat; echo err >&2' },
    { stdin: "x".repeat(300_000) },
  );
  expect(answer.facts["unit"]).toMatch(/croft-[0-9a-f]{8}-1\.service/);
  expect(answer.stdout).toHaveLength(300_000);
  expect(answer.stderr).toBe("err\n");
  await sleep(200);
  const work = engine.pool.nextWork().replace("-2", "-1");
  expect(await host.sh(`ls -d /run/croft/${work}`)).toBe("");
  expect(await host.sh("ls -Ad /run/croft/.[a-z]*")).toBe("");
  expect(await units()).toBe("");
});
