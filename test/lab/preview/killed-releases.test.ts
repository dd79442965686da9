/**
 * Pulumi and its plugins are killed at random moments around Helm's work, and one plain run
 * finishes it. CROFT_TEST_KILLS=NUMBER and CROFT_TEST_SEED=NUMBER choose other moments. The test
 * creates a twin of one machine, and removes it. Not proved here: a change of versions with its
 * backup, which upgrades/application-upgrades and upgrades/postgres-upgrade interrupt.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { killTree } from "../../support/process-tree";
import { seedOr } from "../../support/seed";
import { counter } from "../support/images";
import { inventoryOf, kubernetes } from "../support/own-site";
import { Random } from "../support/random";
import { LabSite } from "../support/site";

const stack = "killed";
const kills = Number(process.env["CROFT_TEST_KILLS"] ?? 8);
const random = new Random(seedOr(1));

interface Moment {
  readonly release: "chart" | "images";
  /** The engine begins the release's step, or Helm writes the record of its revision. */
  readonly after: "step" | "record";
  readonly milliseconds: number;
}

/** Most delays are short, since Helm needs only a moment for a release from images. */
const moments = Array.from({ length: kills }, (_, i): Moment => ({
  release: i % 2 === 0 ? "chart" : "images",
  after: random.pick(["step", "record", "record"]),
  milliseconds: random.next(random.pick([20, 200, 2000])),
}));

const ports = { chart: 80, images: 8080 };
const greetings: Partial<Record<Moment["release"], string>> = {};

function declare(): void {
  const { chart, images } = greetings;
  const storage = { mountPoint: "/var/tmp", directory: "." };
  const releases = {
    chart: chart && {
      chart: "charts/visits",
      namespace: "chart",
      values: { greeting: chart, replicas: 1, storage },
    },
    images: images && {
      ...counter,
      environment: { ...counter.environment, GREETING: images },
      page: { name: "images", port: 8080 },
    },
  };
  const web = { domain: "home.internal", certificates: "own" };
  const roles = { solo: ["control-plane", "worker"] };
  LabSite.declare(stack, inventoryOf(stack, roles, { kubernetes, web, releases }));
}

let site: LabSite;
beforeAll(async () => {
  // The lab provides the images that the inventory names when it creates the hosts.
  Object.assign(greetings, { chart: "none", images: "none" });
  declare();
  site = await LabSite.bare(stack);
  delete greetings.chart;
  delete greetings.images;
  declare();
  await site.up();
  // This writes the kubeconfig, which did not exist when the site was opened.
  await site.lab("env");
});
afterAll(() => LabSite.remove(stack));

const kubectl = async (line: string) => (await site.on("workstation", `kubectl ${line}`)).trim();

function printed(stream: Readable, pattern: RegExp): Promise<string> {
  let text = "";
  return new Promise((resolve) =>
    stream.on("data", (data) => pattern.test((text += String(data))) && resolve("reached")),
  );
}

async function killRun({ release, after, milliseconds }: Moment): Promise<void> {
  const options = { env: site.environment };
  const watch = `get secrets -n ${release} -l owner=helm --watch-only --show-labels`;
  const records = spawn("kubectl", watch.split(" "), options);
  const engine = spawn("pulumi", ["up", "--yes", "--skip-preview", "--non-interactive"], options);
  const signs = {
    step: printed(engine.stdout, new RegExp(`:Release releases-${release} (creating|updating)`)),
    record: printed(records.stdout, /status=pending-/),
  };
  const reached = signs[after].then((result) => sleep(milliseconds, result));
  const ended = once(engine, "exit").then(() => "the run has ended");
  try {
    expect(await Promise.race([reached, ended])).toBe("reached");
    await killTree(engine);
  } finally {
    records.kill();
  }
  await site.on("workstation", "pulumi cancel --yes");
  console.log(await kubectl(`get secrets -n ${release} -l owner=helm -L status`));
}

// The first kill of each release interrupts its installation.
test.each(moments.map((moment, i) => ({ ...moment, greeting: `greeting-${i}` })))(
  "one run finishes $release after a kill $milliseconds ms after its $after",
  async ({ greeting, ...moment }) => {
    const { release } = moment;
    greetings[release] = greeting;
    declare();
    await killRun(moment);
    await site.up();
    // The run has waited for the pods, so this does not.
    await kubectl(`rollout status -n ${release} deployment/${release} --timeout 1s`);
    const address = await kubectl(
      `get -n ${release} service/${release} -o jsonpath={.spec.clusterIP}`,
    );
    const url = `http://${address}:${ports[release]}`;
    // For a moment, the Service may still lead to the old pod.
    const page = () => site.on("solo", `curl -s --noproxy '*' ${url} || :`);
    await expect.poll(page, { timeout: 30_000 }).toContain(greeting);
    expect(await site.preview()).toEqual([]);
  },
);
