import { execFile } from "node:child_process";
import { createSocket } from "node:dgram";
import { lookup } from "node:dns/promises";
import { isIPv6 } from "node:net";
import type { Power } from "../inventory/site";
import { ask, digestAuthorization, send, successful } from "./http";
import type { Passwords } from "./passwords";

/**
 * A device of any kind that controls a machine's power. Errors name the device, not the machine.
 */
export interface Switch {
  on(): Promise<void>;
  /** Cuts the power at once. @default absent: it can only switch on */
  off?(): Promise<void>;
  /** Whether there is power now. @default absent: the device does not report it */
  state?(): Promise<"on" | "off">;
  /**
   * Address of the network card that must be allowed to wake the machine before it shuts down.
   * @default absent: none
   */
  readonly wakingCard?: string;
}

/** Returns the password of the devices of one kind. @throws Error if there is none */
export type Password = () => Promise<string>;

/** The switch of a machine; undefined if it has no power device, or only a meter. */
export function switchOf(power: Power | undefined, passwords: Passwords): Switch | undefined {
  if (power === undefined) return undefined;
  const device = `http://${isIPv6(power.address) ? `[${power.address}]` : power.address}`;
  switch (power.kind) {
    case "shelly":
      return shelly(device);
    case "tasmota":
      return tasmota(device);
    case "digital-loggers":
      return digitalLoggers(device, power.outlet, power.user, () => passwords("digital-loggers"));
    case "ipmi":
      return ipmi(power.address, power.user, () => passwords("ipmi"));
    case "wake-on-lan":
      return wakeOnLan(power.address, power.mac);
    case "json":
      return undefined;
  }
}

/**
 * @param device "http://192.168.1.61"
 * @see shelly-api-docs.shelly.cloud, Gen2, Switch.Set and Switch.GetStatus
 */
export function shelly(device: string): Switch {
  const turn = async (on: boolean) => {
    await ask(`${device}/rpc/Switch.Set?id=0&on=${on}`);
  };
  return {
    on: () => turn(true),
    off: () => turn(false),
    async state() {
      const answer = await ask(`${device}/rpc/Switch.GetStatus?id=0`);
      const { output } = (await answer.json()) as { output: boolean };
      return output ? "on" : "off";
    },
  };
}

/** @param device "http://192.168.1.62" @see tasmota.github.io, Commands, Power */
export function tasmota(device: string): Switch {
  const command = async (cmnd: string) => {
    const url = `${device}/cm?cmnd=${encodeURIComponent(cmnd)}`;
    const answer = await (await ask(url, { headers: { Referer: await referer(device) } })).text();
    // A device with several relays numbers them. One that refuses a command answers with success as
    // well.
    const state = /"POWER1?": *"(ON|OFF)"/.exec(answer)?.[1];
    if (state === undefined) throw new Error(`${new URL(device).host} answers ${answer}`);
    return state === "ON" ? "on" : "off";
  };
  return {
    on: async () => void (await command("Power on")),
    off: async () => void (await command("Power off")),
    state: () => command("Power"),
  };
}

/**
 * Tasmota accepts only requests whose Referer is its own web UI. It recognises that by its IPv4
 * address, not by the name that a router gives it.
 * @see tasmota.github.io, Commands, SetOption128
 */
async function referer(device: string): Promise<string> {
  const { hostname } = new URL(device);
  // The request itself will report an unknown name.
  const found = await lookup(hostname, 4).catch(() => undefined);
  return `http://${found?.address ?? hostname}/`;
}

/**
 * One outlet of a switch whose REST API is enabled, under "External APIs" in its web UI.
 * @param device "http://192.168.1.70"
 * @param outlet from 1, as on the switch; the interface counts from 0
 * @see digital-loggers.com/rest.html
 */
export function digitalLoggers(
  device: string,
  outlet: number,
  user: string,
  password: Password,
): Switch {
  const path = `/restapi/relay/outlets/${outlet - 1}/state/`;
  const request = async (method: "GET" | "PUT", value?: boolean) => {
    const body = value === undefined ? {} : { body: new URLSearchParams({ value: String(value) }) };
    // The switch refuses changes without the first header, which protects against cross-site
    // request forgery.
    const headers = { "X-CSRF": "x", Accept: "application/json" };
    const first = await send(device + path, { method, headers, ...body });
    if (first.status !== 401) return successful(first);
    const challenge = first.headers.get("WWW-Authenticate") ?? "";
    const login = { user, password: await password() };
    const Authorization = digestAuthorization(challenge, login, method, path);
    const answer = await send(device + path, {
      method,
      headers: { ...headers, Authorization },
      ...body,
    });
    if (answer.status === 401)
      throw new Error(`${new URL(device).host} refuses the password of ${user}`);
    return successful(answer);
  };
  return {
    on: async () => void (await request("PUT", true)),
    off: async () => void (await request("PUT", false)),
    state: async () => ((await (await request("GET")).json()) === true ? "on" : "off"),
  };
}

const IPMI_SECONDS = 30;

/**
 * The machine's BMC, through Debian's ipmitool on this workstation. @see ipmitool(1), chassis power
 */
export function ipmi(address: string, user: string, password: Password): Switch {
  // Enough to switch. By default it asks for an administrator's session, which is refused to a user
  // with fewer rights.
  const device = ["-I", "lanplus", "-H", address, "-U", user, "-L", "OPERATOR", "-E"];
  const power = async (command: string) =>
    ipmitool([...device, "chassis", "power", command], await password());
  return {
    on: async () => void (await power("on")),
    off: async () => void (await power("off")),
    state: async () => ((await power("status")).includes("is on") ? "on" : "off"),
  };
}

/** The password is in its environment, where no process list shows it. */
function ipmitool(args: readonly string[], password: string): Promise<string> {
  const env = { ...process.env, IPMI_PASSWORD: password };
  return new Promise((resolve, reject) =>
    execFile("ipmitool", args, { env, timeout: IPMI_SECONDS * 1000 }, (error, out, stderr) => {
      if (error === null) return resolve(out);
      if (error.code === "ENOENT")
        return reject(new Error("ipmitool is not on this machine; install Debian's package of it"));
      const reason = error.killed
        ? `no answer within ${IPMI_SECONDS} seconds`
        : stderr.trim().split("\n").at(-1);
      reject(new Error(`ipmitool: ${reason}; check its address, user and password`));
    }),
  );
}

/**
 * Wakes a machine whose firmware and network card allow it. Nothing answers, so whether it worked
 * shows only on the machine itself.
 * @param network broadcast address of the machine's network
 * @see AMD, "Magic Packet Technology", publication 20213
 */
export function wakeOnLan(network: string, mac: string, port = 9): Switch {
  return {
    wakingCard: mac,
    on: () =>
      new Promise((resolve, reject) => {
        const socket = createSocket("udp4");
        const end = (error: Error | null) => {
          socket.close();
          if (error === null) resolve();
          else reject(error);
        };
        socket.once("error", end);
        socket.bind(() => {
          socket.setBroadcast(true);
          socket.send(magicPacket(mac), port, network, end);
        });
      }),
  };
}

function magicPacket(mac: string): Buffer {
  const address = Buffer.from(mac.replaceAll(":", ""), "hex");
  return Buffer.concat([Buffer.alloc(6, 0xff), ...Array.from({ length: 16 }, () => address)]);
}
