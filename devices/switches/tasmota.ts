import { lookup } from "node:dns/promises";
import { ask } from "../http";
import type { Switch } from "./switch";

/** @param device "http://192.168.1.62" @see tasmota.github.io, Commands, Power */
export function tasmota(device: string): Switch {
  const command = async (words: string) => {
    const url = `${device}/cm?cmnd=${encodeURIComponent(words)}`;
    const answer = await (await ask(url, { headers: { Referer: await ownPage(device) } })).text();
    // A device with several relays numbers them. One that refuses a command answers with success as well.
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
 * Tasmota answers only what comes from its own page. It knows that by its IPv4 address, and not by the name that a router
 * gives it.
 * @see tasmota.github.io, Commands, SetOption128
 */
async function ownPage(device: string): Promise<string> {
  const { hostname } = new URL(device);
  // The request itself tells that a name is unknown.
  const found = await lookup(hostname, 4).catch(() => undefined);
  return `http://${found?.address ?? hostname}/`;
}
