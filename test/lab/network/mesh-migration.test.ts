/**
 * From tinc to WireGuard and back on three separate hosts, while TCP connections run through the
 * mesh from each to the next. Before that, somebody tampers with tinc. Not proved here: a kernel
 * WireGuard, and routers between the hosts.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { MeshSite, type MeshConfig } from "../support/mesh-site";
import { playRound } from "../support/round";
import { eventually } from "../support/site";
import { rounds } from "../support/tampering";
import { tincTamperings } from "../support/tamperings/tinc";

let mesh: MeshSite;
beforeAll(async () => {
  mesh = await MeshSite.make({ kind: "tinc" });
});
afterAll(() => MeshSite.remove());

/** Applies a change, then expects an empty preview and that every connection has survived. */
async function change(config: MeshConfig): Promise<void> {
  const before = await mesh.heard();
  mesh.declare(config);
  await mesh.site.up();
  expect(await mesh.site.preview()).toEqual([]);
  const after = await mesh.heard();
  expect(after.map((count, n) => (count ?? 0) > before[n]!)).toEqual([true, true, true]);
}

const interfaces = async () =>
  (await mesh.on("node1", "ip -br link | grep -Eo '^(wg|tinc)[0-9]+' | xargs")).trim();
const preferred = async () =>
  (await mesh.on("node1", "ip route get 10.75.0.12 | grep -Eo 'dev [^ ]+'")).trim();

test("tinc alone: the next preview is empty", async () => {
  await mesh.site.up();
  expect(await mesh.site.preview()).toEqual([]);
  expect(await interfaces()).toBe("tinc0");
});

test.each(
  rounds(tincTamperings).map((round) => ({ round, title: round.map((c) => c.title).join("; ") })),
)("$title: shown, and repaired without other changes", ({ round }) => playRound(mesh.site, round));

test("tinc alone: every pair can connect over TCP", async () => {
  await mesh.talk();
  await eventually("answers on every connection", 30, async () =>
    (await mesh.heard()).every((count) => (count ?? 0) > 0) ? true : undefined,
  );
});

test("changing directly to WireGuard is refused", async () => {
  mesh.declare({ kind: "wireguard" });
  expect(await mesh.refusal()).toContain("tinc carries the mesh, but wireguard does not yet");
});

test("both, tinc preferred: WireGuard runs beside it and carries nothing", async () => {
  await change({ kind: "both", prefer: "tinc" });
  expect(await interfaces()).toBe("tinc0 wg0");
  expect(await preferred()).toBe("dev tinc0");
});

test("tinc cannot be removed while a pair has no handshake, and the preview names the pair", async () => {
  await mesh.on(
    "node1",
    `wg set wg0 peer "$(wg show wg0 allowed-ips | grep 10.75.0.12/ | cut -f1)" remove`,
  );
  mesh.declare({ kind: "wireguard" });
  expect(await mesh.refusal()).toContain("wireguard does not connect node1 to node2");
  await change({ kind: "both", prefer: "tinc" });
});

test("both, WireGuard preferred: traffic moves to WireGuard", async () => {
  await change({ kind: "both" });
  expect(await preferred()).toBe("dev wg0");
});

test("WireGuard alone: nothing of tinc is left", async () => {
  await change({ kind: "wireguard" });
  expect(await interfaces()).toBe("wg0");
  const rest = "ls -d /etc/tinc/croft /run/croft/tinc 2>/dev/null; pgrep -x tincd";
  expect(await mesh.on("node1", `{ ${rest}; } || true`)).toBe("");
});

test("and back: nothing of WireGuard is left", async () => {
  await change({ kind: "both", prefer: "tinc" });
  await change({ kind: "tinc" });
  expect(await interfaces()).toBe("tinc0");
  expect(await mesh.on("node1", "ls -A /etc/wireguard")).toBe("");
});
