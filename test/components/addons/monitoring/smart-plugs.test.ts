/**
 * Power metering with smart plugs, against small simulators of their documented interfaces. No real
 * smart plug has been queried.
 * @see shelly-api-docs.shelly.cloud, Gen2, Switch; tasmota.github.io, Commands, Status 8; Shelly's
 * first generation, /meter/0
 */
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { type AddressInfo, createServer as createConnections } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { renderSmartPlugs } from "#components/addons/monitoring/smart-plugs";
import type { Power } from "#inventory/site";
import { isFromOwnPage } from "#test/devices/simulators";
import { eventually } from "#test/lab/support/site";
import { host, smallSite } from "#test/support/site";
import { needs } from "#test/support/prerequisites";

needs("python");

/** Answers by path and query. */
const responses: Readonly<Record<string, unknown>> = {
  "/rpc/Switch.GetStatus?id=0": {
    id: 0,
    source: "init",
    output: true,
    apower: 8.9,
    voltage: 237.5,
    aenergy: { total: 6.532, by_minute: [45.199, 47.141, 88.397], minute_ts: 1626935779 },
  },
  "/cm?cmnd=Status%208": {
    StatusSNS: { Time: "2024-01-11T21:57:38", ENERGY: { Total: 3.705, Power: 5, Voltage: 233 } },
  },
  "/status": { meters: [{ power: 12.25, is_valid: true }] },
  "/cold": { power: "off" },
  "/on": { power: true },
};

let simulator: Server;
/** Another device at a smart plug's address, which does not speak HTTP. */
const stranger = createConnections((connection) => connection.end("SSH-2.0-OpenSSH_9.2\r\n"));
const folder = mkdtempSync(join(tmpdir(), "croft-sockets-"));
beforeAll(async () => {
  simulator = createServer((request, response) => {
    if (request.url?.startsWith("/cm?") && !isFromOwnPage(request)) return void response.destroy();
    const body = responses[request.url ?? ""];
    response.writeHead(body === undefined ? 404 : 200).end(JSON.stringify(body));
  });
  for (const server of [simulator, stranger])
    await new Promise<void>((done) => server.listen(0, "127.0.0.1", done));
});
afterAll(() => {
  simulator.close();
  stranger.close();
  rmSync(folder, { recursive: true });
});

test("power draw is exposed by host, and a smart plug with an unexpected response is left out", async () => {
  const [at, elsewhere] = [simulator, stranger].map(
    (server) => `http://localhost:${(server.address() as AddressInfo).port}/`,
  ) as [string, string];
  const address = "plug.lan";
  const plugs: Readonly<Record<string, Power>> = {
    nas: { kind: "shelly", address },
    pc: { kind: "tasmota", address },
    pi: { kind: "json", address, page: "status", watts: "meters.0.power" },
    cold: { kind: "json", address, page: "cold", watts: "power" },
    on: { kind: "json", address, page: "on", watts: "power" },
    other: { kind: "json", address: "other.lan", page: "", watts: "power" },
    gone: { kind: "json", address, page: "nothing", watts: "power" },
  };
  const hosts = Object.entries(plugs).map(([name, power], n) => ({
    ...host(name, n, []),
    power,
  }));
  const list = join(folder, "sockets.json");
  const text = renderSmartPlugs(smallSite({ hosts })).replaceAll("http://plug.lan/", at);
  writeFileSync(list, text.replaceAll("http://other.lan/", elsewhere));
  const port = 20000 + Math.floor(Math.random() * 10000);
  const args = ["components/addons/monitoring/smart-plugs.py", "127.0.0.1", String(port), list];
  const reader = spawn("python3", args, { stdio: ["ignore", "ignore", "pipe"] });
  let logged = "";
  reader.stderr.on("data", (part) => (logged += String(part)));
  try {
    const metrics = await eventually("the metrics", 60, async () =>
      fetch(`http://127.0.0.1:${port}/metrics`).then(
        (answer) => answer.text(),
        () => undefined,
      ),
    );
    expect(metrics).toBe(
      'power_watts{host="nas"} 8.9\npower_watts{host="pc"} 5.0\npower_watts{host="pi"} 12.25\n',
    );
    expect(logged).toContain(`cold: ${at}cold answers no watts`);
    expect(logged).toContain("HTTPError 404");
    expect(logged).toContain("on: ");
    expect(logged).toContain("True is no number");
    // Broken by: an error that aborts the entire response, and with it the readings of every other
    // smart plug.
    expect(logged).toContain(`other: ${elsewhere} answers no watts: BadStatusLine`);
  } finally {
    reader.kill();
  }
});
