/**
 * The releases of `optiplex`: Home Assistant gets a value from Mosquitto, and both are there again
 * after a power cut. Not proved here: the official images, where the lab builds substitutes, and
 * real sensors.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { smartHome } from "../support/applications";
import { HomeAssistant } from "../support/home-assistant";
import { powerCut } from "../support/served";
import { eventually, LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const url = "http://10.77.0.10:8123/";
const assistant = new HomeAssistant(url);
const volumes = "/srv/home/volumes";

let site: LabSite;
let password: string;
beforeAll(async () => {
  site = await LabSite.open();
  // Data outlive their release.
  await site.on("node1", `rm -rf ${volumes}/mosquitto ${volumes}/home-assistant`);
  const document = parseDocument(before);
  for (const [name, release] of Object.entries(smartHome()))
    document.setIn(["releases", name], release);
  writeFileSync(inventory, document.toString());
  await site.lab("hosts");
  password = (await site.on("workstation", "pulumi config get croft:mosquitto.password")).trim();
  await site.up();
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.up();
});

/** Runs one of Mosquitto's clients, beside the broker. */
const client = (args: string) =>
  site.on("workstation", `kubectl -n mosquitto exec deployment/mosquitto -- ${args}`);
const publish = (topic: string, text: string) =>
  client(`mosquitto_pub -u home -P '${password}' -q 1 -r -t ${topic} -m '${text}'`);
const temperature = (seconds: number) =>
  expect.poll(() => assistant.stateOf("sensor.cellar"), {
    timeout: seconds * 1000,
    interval: 3000,
  });

test("Mosquitto refuses a client without its password", async () => {
  await expect(client("mosquitto_pub -t cellar -m 0")).rejects.toThrow("not authorised");
});

test("Home Assistant shows what a sensor publishes to Mosquitto", async () => {
  await eventually("Home Assistant", 300, () => site.fetch(`${url}api/onboarding`));
  await assistant.onboard();
  expect(await assistant.addBroker("mosquitto.mosquitto", "home", password)).toMatchObject({
    type: "create_entry",
  });
  const sensor = { name: "Cellar", state_topic: "cellar" };
  await publish("homeassistant/sensor/cellar/config", JSON.stringify(sensor));
  await publish("cellar", "11.5");
  await temperature(180).toBe("11.5");
  expect(await site.preview()).toEqual([]);
});

test("after the whole site was off, login, broker and value are there, and new values arrive", async () => {
  // Mosquitto saves once a minute.
  const saved = `grep -lF 11.5 ${volumes}/mosquitto/*/data/mosquitto.db`;
  await eventually("the value on disk", 120, () => site.on("node1", saved).catch(() => undefined));
  await site.on(
    "node1",
    `find ${volumes}/mosquitto ${volumes}/home-assistant -exec sync {} + || true`,
  );
  await powerCut(site);
  await temperature(900).toBe("11.5");
  await eventually("a new value", 120, () => publish("cellar", "12.5").catch(() => undefined));
  await temperature(60).toBe("12.5");
  await site.quiet(300);
}, 1_800_000);
