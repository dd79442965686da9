/**
 * Several routes of a release, routes with a path, and the client's address at a release's own
 * address. The test creates a site of one node, and removes it. Not proved here: which of several
 * nodes announces such an address.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { twinNetwork } from "#lab/twin/plan";
import { labImage } from "../support/images";
import { brokerAnswers } from "../support/mqtt";
import { addressIn } from "../support/own-site";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "routes";
const { gateway } = twinNetwork(stack);
const node = addressIn(stack, 11);
const brokerAddress = addressIn(stack, 241);

/** The example application. It serves /livez and /readyz, and counts a visit at /. */
const app = (name: string, directory: string, page: object) => ({
  image: labImage("visits"),
  environment: { VISITS_DIRECTORY: directory, NODE_NAME: name },
  memory: "64Mi",
  page,
});
const port = 8080;
const mqtt = {
  image: "docker.io/library/eclipse-mosquitto:2.0.21",
  files: { "/mosquitto/config/mosquitto.conf": "listener 1883\nallow_anonymous true\n" },
  ports: [1883],
  address: brokerAddress,
};
const shop = (page: object) => ({ ...app("the-shop", "/data", page), tmpfs: { "/data": "8Mi" } });

function declare(releases: object = {}): void {
  const inventory = {
    site: stack,
    defaults: 2027,
    classes: { box: { architecture: "amd64", roles: ["control-plane", "worker"] } },
    hosts: { solo: { class: "box", address: node, mesh: "10.66.0.11" } },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    kubernetes: {
      version: "v1.36.8",
      containerd: "2.3.9",
      parallelReleases: 2,
      serviceAddresses: [brokerAddress],
    },
    web: { domain: "home.internal", certificates: "own" },
    releases: { mqtt, shop: shop({ name: "shop", port }), ...releases },
  };
  LabSite.declare(stack, stringify(inventory));
}

const folder = mkdtempSync(join(tmpdir(), "croft-routes-"));
const root = join(folder, "root.pem");
const patiently = { timeout: 120_000, interval: 1000 };

let site: LabSite;
beforeAll(async () => {
  declare();
  site = await LabSite.raise(stack);
  writeFileSync(root, `${await site.output("webAuthority")}\n`);
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await LabSite.remove(stack);
});

const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);

/**
 * The address that the broker logs for a client that connects now. The probes of the kubelet never
 * log in.
 */
async function clientSeen(): Promise<string | undefined> {
  if (!(await brokerAnswers(brokerAddress))) return undefined;
  const log = await kubectl("-n mqtt logs deployment/mqtt --tail=200");
  return [...log.matchAll(/New client connected from ([\d.]+):/g)].at(-1)?.[1];
}

test("with externalTrafficPolicy Local, the broker sees the client's address", async () => {
  const seen = () => expect.poll(clientSeen, patiently);
  const update = { op: "update", kind: "croft:ports:Entrances", name: "ports-mqtt" };
  await seen().toMatch(/^10\.(244|66)\./);
  declare({ mqtt: { ...mqtt, externalTrafficPolicy: "Local" } });
  expect(await site.up()).toMatchObject([update]);
  await seen().toBe(gateway);
  expect(await site.preview()).toEqual([]);

  const cluster = JSON.stringify({ spec: { externalTrafficPolicy: "Cluster" } });
  await kubectl(`-n mqtt patch service croft-address-mqtt -p '${cluster}'`);
  expect(await site.preview()).toEqual([{ ...update, fields: ["state"] }]);
  await site.up();
  await seen().toBe(gateway);
});

/** The body and the status of a response. */
function response(name: string, path: string) {
  const host = `${name}.home.internal`;
  const args = ["-sS", "--max-time", "10", "--cacert", root, "-w", "\n%{http_code}"];
  const url = ["--resolve", `${host}:443:${node}`, `https://${host}${path}`];
  return expect.poll(async () => (await site.run("curl", [...args, ...url])).stdout, patiently);
}

test("a release adds a name of its own, and paths to another release's name", async () => {
  declare({
    shop: shop(["shop", "lobby"].map((name) => ({ name, port }))),
    // Nothing listens on 8081, so the status 502 shows which requests take that route.
    paths: {
      ...app("paths", "/none", [
        { name: "shop", path: "/livez", port },
        { name: "shop", path: "/ready", port: 8081 },
      ]),
      healthcheck: "none",
    },
  });
  const ofWeb = (await site.up()).filter(({ name }) => name.startsWith("web"));
  expect(ofWeb.map(({ op, name }) => `${op} ${name}`).sort()).toEqual([
    "create web-paths.shop/livez",
    "create web-paths.shop/ready",
    // Its key, request, certificate, Secret and Ingress.
    ...Array<string>(5).fill("create web-shop.lobby"),
    // The start page lists the new routes.
    "update web.start",
  ]);
  expect(await site.preview()).toEqual([]);
  expect(JSON.parse(await site.output("pages"))).toEqual({
    shop: "https://shop.home.internal/",
    "shop.lobby": "https://lobby.home.internal/",
    paths: "https://shop.home.internal/livez",
    "paths.shop/ready": "https://shop.home.internal/ready",
  });
  for (const name of ["lobby", "shop"]) await response(name, "/").toMatch(/the-shop[^]*\n200$/);
  for (const path of ["/ready", "/ready/", "/ready/a?b"])
    await response("shop", path).toMatch(/\n502$/);
  await response("shop", "/readyz").toBe("\n200");
  // With the path stripped, this would be a visit, which fails without a folder.
  await response("shop", "/livez").toBe("\n200");
  const status = async () => {
    const { layers, problems } = await statusOf(site);
    return [
      layers["pages"]?.summary,
      ...problems.filter((problem) => problem.startsWith("https:")),
    ];
  };
  await expect
    .poll(status, patiently)
    .toEqual([
      "4 of 5 web apps answering",
      expect.stringMatching(/^https:\/\/shop.home.internal\/ready: error 502/),
    ]);
});
