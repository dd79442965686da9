/**
 * Pulumi and its plugins are killed at certain writes of Helm, under the real engine and API
 * server. One release is from images and one from a chart. Each test continues where the one before
 * has ended. There is no kubelet, so lab/preview/killed-releases has the pods.
 */
import { once } from "node:events";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { chartYaml } from "../support/charts";
import { has } from "../support/prerequisites";
import { killTree } from "../support/process-tree";
import { ChartSite } from "./support/chart-site";
import { type Write, WriteGate } from "./support/write-gate";

type Words = Readonly<Record<string, string>>;
type Moment = (metadata: Write["object"]["metadata"]) => boolean;

const pendingRecord: Moment = ({ labels }) => labels?.["status"] === "pending-upgrade";
const firstObject: Moment = ({ annotations = {} }) => "meta.helm.sh/release-name" in annotations;
const deployedRecord: Moment = ({ labels }) => labels?.["status"] === "deployed";

describe.runIf(has("engine", "controlPlane"))("one run", { timeout: 600_000 }, () => {
  let site: ChartSite;
  let gate: WriteGate;

  function writeChart(version: string): void {
    site.write("own", {
      ...chartYaml("own", version),
      "templates/map.yaml":
        "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: own }\ndata: {{ toJson .Values.words }}\n",
    });
  }

  function declare(words: Words, wiki: object = {}): void {
    const releases = {
      wiki: { image: "mariadb:11.8", replicas: 0, environment: { ...words }, ...wiki },
      own: { chart: "own", values: { words } },
    };
    site.declare(releases, {
      kubernetes: { version: "v1.36.8", containerd: "2.2.0", parallelReleases: 2 },
    });
  }

  beforeAll(async () => {
    site = await ChartSite.start();
    gate = await WriteGate.start(site.plane);
    writeChart("1.0.0");
  });
  afterAll(async () => {
    await site.plane.stop();
    gate.close();
  });

  /** Kills a run when both releases have reached that write. */
  async function kill(when: "before" | "after", moment: Moment): Promise<void> {
    const engine = site.project.startUp();
    const held: ((allowed: boolean) => void)[] = [];
    const reached = new Promise<string>((resolve) => {
      gate.judge = ({ object }) =>
        new Promise((answer) => {
          if (!moment(object.metadata)) answer(true);
          else if (held.push(answer) === 2) resolve("reached");
        });
    });
    const ended = once(engine, "exit").then(() => "the run has ended");
    expect(await Promise.race([reached, ended])).toBe("reached");
    if (when === "after") {
      // The API drops the request of a dead client. So Helm stays alive until its write is done,
      // but the engine saves nothing more.
      engine.kill("SIGSTOP");
      for (const answer of held.splice(0)) answer(true);
      const pending = "/api/v1/secrets?labelSelector=status=pending-upgrade";
      await expect
        .poll(() => site.plane.request("GET", pending), { timeout: 30_000 })
        .toHaveProperty("items", []);
    }
    await killTree(engine);
    gate.judge = () => Promise.resolve(true);
    for (const answer of held) answer(false);
    await site.project.pulumi("cancel", "--yes");
  }

  async function expectLive(words: Words): Promise<void> {
    const get = (path: string) => site.plane.request("GET", path);
    expect(await get("/apis/apps/v1/namespaces/wiki/deployments/wiki")).toHaveProperty(
      "spec.template.spec.containers[0].env",
      Object.entries(words).map(([name, value]) => ({ name, value })),
    );
    expect(await get("/api/v1/namespaces/own/configmaps/own")).toHaveProperty("data", words);
    // This also shows a revision that has not been checked.
    expect(await site.project.preview()).toEqual([]);
  }

  async function upAsPlanned(): Promise<void> {
    await site.project.pulumi("preview", "--save-plan", "plan.json");
    await site.project.pulumi("up", "--yes", "--skip-preview", "--plan", "plan.json");
  }

  test("finishes an installation", async () => {
    declare({ A: "one" });
    await kill("before", firstObject);
    await site.project.up();
    await expectLive({ A: "one" });
  });

  // Broken by: leaving Helm's inputs as they are. The plugin reads the values of the unfinished
  // revision as applied.
  test("applies an edit of which Helm has only written the record, as its preview has planned", async () => {
    declare({ A: "two" });
    await kill("before", firstObject);
    await upAsPlanned();
    await expectLive({ A: "two" });
  });

  // Broken by: deleting the unfinished revision. The state keeps its added value, and nothing else
  // tells that Helm has to run.
  test("applies an added value, after the run that was to finish it was killed too", async () => {
    declare({ A: "two", B: "new" });
    await kill("before", firstObject);
    await kill("before", pendingRecord);
    await site.project.up();
    await expectLive({ A: "two", B: "new" });
  });

  test("finishes an edit of which Helm has written every object", async () => {
    declare({ A: "three" });
    await kill("before", deployedRecord);
    await site.project.up();
    await expectLive({ A: "three" });
  });

  test("checks an edit that Helm has finished, but the state lacks", async () => {
    declare({ A: "four" });
    await kill("after", deployedRecord);
    expect(await site.project.up()).toMatch(/ReleaseCheck releases-wiki updated/);
    await expectLive({ A: "four" });
  });

  test("undoes an unfinished edit that the inventory no longer has", async () => {
    declare({ A: "five" });
    await kill("before", ({ labels }) => labels?.["status"] === "superseded");
    declare({ A: "four" });
    await site.project.up();
    await expectLive({ A: "four" });
  });

  // Broken by: a check that follows only the values.
  test("checks a revision that Helm creates with the same values", async () => {
    declare({ A: "four" }, { timeout: "7m" });
    expect(await site.project.up()).toContain("check that wiki works");
    await expectLive({ A: "four" });
  });

  // Broken by: a description that only the run knows.
  test("applies the plan of other versions", async () => {
    writeChart("2.0.0");
    declare({ A: "six" }, { image: "mariadb:12.1" });
    await upAsPlanned();
    await expectLive({ A: "six" });
  });
});
