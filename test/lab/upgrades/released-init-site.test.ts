/**
 * The site that `init` of Croft 0.5.0 writes is taken over without an edit. Each opening is seen
 * with that version first, and then seen closed. Each test continues where the one before has
 * ended. Not proved here: a peer of the mesh as a client, and IPv6.
 */
import { rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type * as initFiles from "#commands/init/files";
import { chartYaml, deployment, writeFolder } from "../../support/charts";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { connections } from "../support/connections";
import { labImage } from "../support/images";
import { declareInitSite } from "../support/init-site";
import { addressIn } from "../support/own-site";
import { forwardAuth, patiently, serving } from "../support/policy-site";
import { takeOver } from "../support/released";
import { copyInventory, releasedProject } from "../support/released-project";
import { LabSite } from "../support/site";
import { Visitor } from "../support/visitor";

const stack = "written";
const [first, two, serviceAddress] = [
  addressIn(stack, 11),
  addressIn(stack, 12),
  addressIn(stack, 240),
];
const visitor = new Visitor(stack);
let project: string;
let site: LabSite;
let releasedInit: typeof initFiles | undefined;
const { rows } = bookOn(() => site, stack);

const withLogin = (name: string, port: number) => ({ page: { name, port, login: {} } });
const broken = {
  ...serving("one", 8080),
  environment: { STATUS: "503" },
  page: { name: "broken", port: 8080 },
};

const chart = "charts/restless";

/** Any upgrade by Helm restarts its pod. */
function writeChart(folder: string): void {
  const image = labImage("flannel");
  const pod = {
    hostname: "x{{ randAlphaNum 8 | lower }}",
    containers: [{ name: "app", image, command: ["sleep", "infinity"] }],
  };
  writeFolder(join(folder, chart), {
    ...chartYaml("restless"),
    "templates/all.yaml": JSON.stringify(deployment("restless", image, {}, pod)),
  });
}

function declare(more: object = {}): void {
  const releases = {
    book: guestbook,
    portal: { ...serving("one", 8080), environment: { STATUS: "401" } },
    hole: { ...serving("two", 8080, 5300), ...withLogin("hole", 8080), address: serviceAddress },
    hub: { ...serving("two", 8099), ...withLogin("hub", 8099), network: "host", user: 1000 },
    near: serving("two", 8080),
    far: serving("one", 8080),
    restless: { chart, namespace: "restless" },
  };
  const edits = {
    "kubernetes.serviceAddresses": [serviceAddress],
    "web.forwardAuth": forwardAuth,
    releases,
    ...more,
  };
  const machines = ["one,control-plane,worker", "two,worker,monitoring"];
  declareInitSite(stack, { machines, edits }, releasedInit?.siteFiles);
}

async function apply(more: object = {}) {
  declare(more);
  copyInventory(project, stack);
  return site.tryUp();
}

async function expectApplied(more: object = {}): Promise<string> {
  const { code, output } = await apply(more);
  expect(code, output).toBe(0);
  return output;
}

async function expectStatus(status: number, ...requests: readonly string[]): Promise<void> {
  const tried = () =>
    Promise.all(requests.map(async (request) => [request, await visitor.status(request)]));
  await expect.poll(tried, patiently).toEqual(requests.map((request) => [request, status]));
}

const sideDoors = [`http://${serviceAddress}:8080/`, `http://${two}:8099/`];
const monitoring = { prometheus: "10.66.0.2:9090", alertmanager: "10.66.0.2:9093" };
const hub = { mesh: "10.66.0.2:8099", home: `${two}:8099`, service: "hub.hub:8099" };

async function expectConnections(
  releases: readonly string[],
  targets: Record<string, string>,
  result: string,
) {
  const expected = Object.fromEntries(Object.keys(targets).map((name) => [name, result]));
  const tried = () => Promise.all(releases.map((release) => connections(site, release, targets)));
  await expect.poll(tried, patiently).toEqual(releases.map(() => expected));
}

async function expectLogins(): Promise<void> {
  const pages = [first, two].flatMap((node) =>
    ["hole", "hub"].map((name) => `--connect-to ::${node}: https://${name}.${stack}.internal/`),
  );
  await expectStatus(401, ...pages);
  await expectStatus(
    200,
    ...pages.map((page) => `-b session=1 ${page}`),
    `http://${serviceAddress}:5300/`,
  );
}

beforeAll(async () => {
  writeChart(".");
  declare();
  project = releasedProject("a988eb91", stack);
  writeChart(project);
  releasedInit = createRequire(`${project}/`)("./dist/commands/init/files.js") as typeof initFiles;
  declare();
  site = (await LabSite.bare(stack)).in(project, {});
  await visitor.arrive();
});
afterAll(async () => {
  await visitor.leave();
  await LabSite.remove(stack);
  for (const folder of [project, chart]) rmSync(folder, { recursive: true });
});

test("Croft 0.5.0 leaves ways around a login, lets pods reach monitoring, and accepts a server error", async () => {
  await expectApplied({ "releases.broken": broken });
  await expectApplied();
  // Writes the kubeconfig.
  await site.lab("env");
  await rows("written by 0.5.0");
  await expectLogins();
  await expectStatus(200, ...sideDoors);
  await expectConnections(["near", "far"], { ...monitoring, ...hub }, "open");
});

test("it is taken over without an edit, with its rows and its chart's pod, and those ways are closed", async () => {
  const untouched = () => site.on("workstation", "kubectl -n restless get pods,secrets -o name");
  const before = await untouched();
  await takeOver(site, project);
  expect(await untouched()).toBe(before);
  expect(await rows()).toEqual(["written by 0.5.0"]);
  await expectLogins();
  await expectStatus(0, ...sideDoors);
  await expectConnections(["near", "far"], { ...monitoring, ...hub }, "dropped");
  await expectConnections(
    ["near", "far"],
    { ssh: `${two}:22`, exporter: "10.66.0.2:9100" },
    "open",
  );
  expect(await site.preview()).toEqual([]);
});

test("the inventory admits a release to monitoring, and `expose` opens a port without its login", async () => {
  const exposed = { port: 18099, servicePort: 8099 };
  const output = await expectApplied({
    "monitoring.from": ["far"],
    "releases.hub.expose": exposed,
  });
  expect(output).toMatch(/EXPOSES.*port 18099, without the login/);
  await expectConnections(["far"], monitoring, "open");
  await expectConnections(["near"], monitoring, "dropped");
  await expectStatus(200, `http://${two}:18099/`);
});

test("no run succeeds while a new or changed web app gives a server error, unless it has `healthcheck: none`", async () => {
  const expectFailure = async (release: object) => {
    const { code, output } = await apply({ "releases.broken": release });
    expect([code === 0, output]).toEqual([
      false,
      expect.stringContaining("internal gives error 503"),
    ]);
  };
  await expectFailure(broken);
  await expectFailure(broken);
  await expectApplied({ "releases.broken": { ...broken, healthcheck: "none" } });
  await expectFailure({ ...broken, memory: "160Mi" });
  await expectApplied({ "releases.broken": { ...broken, environment: {} } });
  expect(await site.preview()).toEqual([]);
});
