import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { HostAccess } from "../../provider/access";
import { Outages } from "../../provider/ssh/outages";
import { Pool } from "../../provider/ssh/pool";
import { Probes } from "../../provider/ssh/probes";

// Not proved here: what an answer looks like. test/provider/ssh.test.ts asks a real server.

// Vitest's fake clock does not affect Node's promised timers.
vi.mock("node:timers/promises", () => ({
  setTimeout: (milliseconds: number) =>
    new Promise<void>((resolve) => {
      setTimeout(resolve, milliseconds);
    }),
}));

class CountingPool extends Pool {
  readonly trips: string[] = [];

  override connect(): Promise<never> {
    return Promise.resolve(undefined as never);
  }

  override exchange(access: HostAccess, request: { readonly scripts: number }): Promise<never> {
    this.trips.push(`${access.host}: ${request.scripts}`);
    return Promise.reject(new Error("not asked in earnest"));
  }
}

const access = (host: string): HostAccess => ({
  host,
  address: host,
  port: 22,
  user: "root",
  hostKey: "ssh-ed25519 AAAA",
});

let pool: CountingPool;
let probes: Probes;
beforeEach(() => {
  vi.useFakeTimers();
  pool = new CountingPool();
  probes = new Probes(pool);
});
afterEach(() => vi.useRealTimers());

function ask(host: string, text: string, { waitForHost = false } = {}): void {
  probes.ask(access(host), { text }, waitForHost).catch(() => undefined);
}

// Broken by: a fixed time after a host's first read.
test("reads of one host share a round trip, whatever comes between", async () => {
  ask("a", "first");
  for (let n = 0; n < 10; n++) {
    ask("b", `read ${n}`);
    await vi.advanceTimersByTimeAsync(20);
  }
  ask("a", "last");
  await vi.advanceTimersByTimeAsync(24);
  expect(pool.trips).toEqual([]);
  await vi.advanceTimersByTimeAsync(2);
  expect(pool.trips.sort()).toEqual(["a: 2", "b: 10"]);
});

// Broken by: waiting without a limit.
test("half a second of reads is enough for a round trip", async () => {
  ask("a", "first");
  for (let n = 0; n < 25; n++) {
    await vi.advanceTimersByTimeAsync(20);
    ask("b", `read ${n}`);
  }
  expect(pool.trips).toEqual(["a: 1"]);
});

// Broken by: one timer for both.
test("a change does not wait for reads of other hosts", async () => {
  ask("a", "look", { waitForHost: true });
  for (let n = 0; n < 3; n++) {
    ask("b", `read ${n}`);
    await vi.advanceTimersByTimeAsync(20);
  }
  expect(pool.trips).toEqual(["a: 1"]);
});

// Broken by: an error of another class, which each resource of the host would repeat.
test("probes that a host has not finished are reported once", async () => {
  const reply = { files: new Map(), stderr: "", ended: { code: 143 } };
  vi.spyOn(pool, "exchange").mockResolvedValue(reply as never);
  const outages = new Outages(pool);
  const messages = ["first", "second"].map((text) =>
    probes
      .ask(access("a"), { text }, false)
      .catch(async (error: unknown) => ((await outages.explain(error)) as Error).message),
  );
  await vi.advanceTimersByTimeAsync(30);
  expect(await Promise.all(messages)).toEqual([
    expect.stringContaining("a (root@a:22): reading: no answer within 120 s"),
    "a: unreachable, as reported above",
  ]);
});
