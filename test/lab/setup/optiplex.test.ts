/**
 * The example `optiplex` with plain `pulumi`, on five of its eight hosts. Each test continues where
 * the one before has ended. Not proved here: a quorum of control planes, the smart plugs, the UPS
 * and the bucket, and without the internet Grafana.
 */
import { Resolver } from "node:dns/promises";
import { afterAll, expect, test } from "vitest";
import { ExampleSite } from "../support/example-site";
import { HomeAssistant } from "../support/home-assistant";
import { brokerAnswers } from "../support/mqtt";
import { addressIn } from "../support/own-site";

const example = new ExampleSite("optiplex", {
  "hosts.opti2": undefined,
  "hosts.opti3": undefined,
  "hosts.opti6": undefined,
  "storage.replicas": 2,
});
const long = { timeout: 3_600_000 };
const patiently = { timeout: 150_000, interval: 3000 };
afterAll(() => example.remove());

const balancers = ["m93-edge", "m93-watch"];
const virtualIp = addressIn("optiplex", 100);
const assistantAddress = addressIn("optiplex", 240);
const assistantUrl = `http://${assistantAddress}:8123/`;
const assistant = new HomeAssistant(assistantUrl);
const login = ["home", "lab-mosquitto.password"] as const;

const kubectl = (args: string) => example.site.on("workstation", `kubectl ${args}`);
const publish = (topic: string, text: string) =>
  kubectl(
    `-n mosquitto exec deployment/mosquitto -- mosquitto_pub -u ${login[0]} -P ${login[1]} -q 1 -r -t ${topic} -m '${text}'`,
  );
const temperature = () => expect.poll(() => assistant.stateOf("sensor.cellar"), patiently);

async function expectServicesAtVirtualIp(): Promise<void> {
  const get = (url: string) => example.site.on("workstation", `curl -sk -m 10 ${url} || true`);
  await expect.poll(() => get(`https://${virtualIp}:6443/readyz`), patiently).toBe("ok");
  await expect
    .poll(() => example.visit("optiplex.internal", virtualIp), patiently)
    .toContain("<h1>optiplex</h1>");
  await expect.poll(() => brokerAnswers(virtualIp, 10, login), patiently).toBe(true);
  await expect
    .poll(() => get(`http://${virtualIp}:7480/`), patiently)
    .toContain("ListAllMyBucketsResult");
}

async function activeBalancers(): Promise<string[]> {
  const found = await Promise.all(
    balancers.map((host) => example.site.on(host, `ip -o address show to ${virtualIp}`)),
  );
  return balancers.filter((_, index) => found[index] !== "");
}

test("it comes up, and says what its twin lacks", long, async () => {
  expect(await example.raise()).toEqual(expect.arrayContaining(["backups.copyTo", "ups.host"]));
  expect(await kubectl("get nodes -o name")).toBe("node/opti1\nnode/opti4\nnode/opti5\n");
});

test("the virtual IP serves the API, the start page, Mosquitto and the object storage", async () => {
  await expectServicesAtVirtualIp();
  expect(await brokerAnswers(virtualIp, 10)).toBe(false);
});

test("both balancers resolve the site's names", async () => {
  for (const host of balancers) {
    const resolver = new Resolver();
    resolver.setServers([await example.addressOf(host)]);
    expect(await resolver.resolve4("optiplex.internal")).toEqual([virtualIp]);
    expect(await resolver.resolve4("home-assistant.optiplex.internal")).toEqual([assistantAddress]);
  }
});

test("Home Assistant answers at its address, and shows a value from Mosquitto", async () => {
  await expect
    .poll(() => example.site.fetch(`${assistantUrl}api/onboarding`), patiently)
    .toBeDefined();
  await assistant.onboard();
  expect(await assistant.addBroker("mosquitto.mosquitto", ...login)).toMatchObject({
    type: "create_entry",
  });
  const sensor = { name: "Cellar", state_topic: "cellar" };
  await publish("homeassistant/sensor/cellar/config", JSON.stringify(sensor));
  await publish("cellar", "11.5");
  await temperature().toBe("11.5");
});

test("Prometheus reaches all its targets through the firewall and the policies", async () => {
  await expect.poll(() => example.unreachedTargets("m93-watch"), patiently).toEqual([]);
});

test("a drift is shown and repaired", async () => {
  await example.site.on("m93-watch", "systemctl stop haproxy");
  await kubectl("-n mosquitto scale deployment/mosquitto --replicas=0");
  const shown = await example.site.preview();
  expect(shown.map(({ name }) => name)).toEqual(["balancer-m93-watch", "releases-mosquitto"]);
  expect(await example.site.up()).toEqual(expect.arrayContaining([...shown]));
  expect(await example.site.on("m93-watch", "systemctl is-active haproxy")).toBe("active\n");
  await expectServicesAtVirtualIp();
});

test("a backup brings back Mosquitto's retained value", long, async () => {
  await example.croft("backup", "--release", "mosquitto");
  await publish("cellar", "12.5");
  await temperature().toBe("12.5");
  await example.croft("restore", "--release", "mosquitto", "--yes");
  await temperature().toBe("11.5");
});

test("the other balancer takes over when the active one loses power", long, async () => {
  const [active, ...others] = await activeBalancers();
  expect([active, others]).toEqual([expect.any(String), []]);
  await example.site.lab("fault", "crash", active!);
  await expectServicesAtVirtualIp();
  await expect.poll(() => publish("cellar", "13.5"), patiently).toBe("");
  await temperature().toBe("13.5");
  await example.site.lab("fault", "start", active!);
  // Pulumi uses the first balancer's own address, which serves the API once that host is back in
  // the mesh.
  const readiness = "curl -sk -m 10 https://127.0.0.1:6443/readyz || true";
  await expect.poll(() => example.site.on(active!, readiness), patiently).toBe("ok");
  await expect.poll(activeBalancers, patiently).toHaveLength(1);
  await expectServicesAtVirtualIp();
});

test("the preview is empty", async () => {
  await example.croft("backup", "state");
  await example.expectEmptyPreview();
});
