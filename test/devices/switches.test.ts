/**
 * Each kind against a simulator of its device. IPMI: against a stand-in for ipmitool, which shows
 * how it is called; the same calls were tried by hand on OpenIPMI's simulator, ipmi_sim.
 */
import { createSocket } from "node:dgram";
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { digestAuthorization } from "../../devices/http";
import {
  digitalLoggers,
  ipmi,
  shelly,
  type Switch,
  tasmota,
  wakeOnLan,
} from "../../devices/switches";
import {
  digitalLoggersSimulator,
  type Outlets,
  serve,
  shellySimulator,
  tasmotaSimulator,
} from "./simulators";

const password = () => Promise.resolve("sesame");

test.each<[string, number, (outlets: Outlets) => Promise<Switch>]>([
  ["shelly", 1, async (outlets) => shelly(await shellySimulator(outlets))],
  ["tasmota", 1, async (outlets) => tasmota(await tasmotaSimulator(outlets))],
  [
    "tasmota by a name that it does not know",
    1,
    async (outlets) => tasmota((await tasmotaSimulator(outlets)).replace("127.0.0.1", "localhost")),
  ],
  [
    "digital-loggers",
    3,
    async (outlets) =>
      digitalLoggers(await digitalLoggersSimulator(outlets, "sesame"), 3, "admin", password),
  ],
])("%s: on, off, and which of them", async (_, outlet, switchOf) => {
  const outlets: Outlets = { 1: false, 2: false, 3: false };
  const found = await switchOf(outlets);
  expect(await found.state?.()).toBe("off");
  await found.on();
  expect(outlets).toEqual({ 1: false, 2: false, 3: false, [outlet]: true });
  expect(await found.state?.()).toBe("on");
  await found.off?.();
  expect(outlets[outlet]).toBe(false);
});

test("a wrong password changes nothing, and is not repeated in the error", async () => {
  const outlets: Outlets = { 1: true };
  const device = await digitalLoggersSimulator(outlets, "another");
  const off = digitalLoggers(device, 1, "admin", password).off?.();
  await expect(off).rejects.toThrow(/^127\.0\.0\.1:\d+ refuses the password of admin$/);
  expect(outlets).toEqual({ 1: true });
});

test("the example of RFC 7616, 3.9.1", () => {
  const challenge =
    'Digest realm="http-auth@example.org", qop="auth, auth-int", algorithm=MD5, ' +
    'nonce="7ypf/xlj9XXwfDPEoM4URrv/xwf94BcCAzFZH4GiTo0v", opaque="FQhe/qaU925kfnzjCev0ciny7QMkPqMAFRtzCUYo5tdS"';
  const login = { user: "Mufasa", password: "Circle of Life" };
  const cnonce = "f2/wE4q74E6zIJEtWaHKaf5wv/H5QzzpXusqGemxURZJ";
  const answer = digestAuthorization(challenge, login, "GET", "/dir/index.html", cnonce);
  expect(answer).toContain('response="8ca523f5e9506fed4657c9700eebdbec"');
});

test("a switch that answers with an error, or something else, or not at all", async () => {
  const broken = await serve((_, response) => void response.writeHead(500).end());
  await expect(shelly(broken).on()).rejects.toThrow(/^127\.0\.0\.1:\d+ answers 500 /);
  const locked = await serve((_, response) => void response.end('{"WARNING":"Need user"}'));
  await expect(tasmota(locked).on()).rejects.toThrow(/answers {"WARNING":"Need user"}$/);
  // Nothing listens on the discard port.
  await expect(shelly("http://127.0.0.1:9").on()).rejects.toThrow(/127.0.0.1:9 cannot be reached/);
});

test("a switch that answers too late", async () => {
  const abort = vi.spyOn(AbortSignal, "timeout").mockImplementation(() => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(new DOMException("late", "TimeoutError")), 50);
    return controller.signal;
  });
  onTestFinished(() => abort.mockRestore());
  const silent = await serve((_, response) => void setTimeout(() => response.end("{}"), 500));
  await expect(shelly(silent).on()).rejects.toThrow(/does not answer within 10 seconds$/);
});

/** Puts a shell script in place of ipmitool. @returns its folder */
function standIn(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), "croft-ipmi-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const script = join(folder, "ipmitool");
  writeFileSync(script, `#!/bin/sh\ncd ${folder}\n${text}\n`);
  chmodSync(script, 0o755);
  vi.stubEnv("PATH", `${folder}:${process.env["PATH"]}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  return folder;
}

test("ipmitool gets the password in its environment only", async () => {
  // As ipmitool 1.8.19 answers.
  const folder = standIn('echo "$IPMI_PASSWORD: $*" >>calls; echo "Chassis Power is on"');
  const controller = ipmi("192.0.2.71", "ADMIN", password);
  expect(await controller.state?.()).toBe("on");
  await controller.off?.();
  const args = "-I lanplus -H 192.0.2.71 -U ADMIN -L OPERATOR -E chassis power";
  expect(readFileSync(join(folder, "calls"), "utf8")).toBe(
    `sesame: ${args} status\nsesame: ${args} off\n`,
  );
});

test("a BMC that refuses the password, with ipmitool's message", async () => {
  // As ipmitool 1.8.19 exits then.
  const stderr = "Error: Unable to establish IPMI v2 / RMCP+ session";
  standIn(`echo "${stderr}" >&2; exit 1`);
  await expect(ipmi("192.0.2.71", "ADMIN", password).on()).rejects.toThrow(
    new Error(`ipmitool: ${stderr}; check its address, user and password`),
  );
});

test("wake-on-lan sends six bytes of ones, and the address sixteen times", async () => {
  const card = createSocket("udp4");
  onTestFinished(() => void card.close());
  const packet = new Promise<Buffer>((resolve) => card.once("message", resolve));
  await new Promise<void>((done) => card.bind(0, "127.0.0.1", done));
  await wakeOnLan("127.0.0.1", "8C:ec:4b:00:1a:2f", card.address().port).on();
  expect((await packet).toString("hex")).toBe("ff".repeat(6) + "8cec4b001a2f".repeat(16));
});
