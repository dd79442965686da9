/**
 * What the real engine prints about Kubernetes objects. Each test continues where the one before
 * has ended. No pod runs here.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { projectRoot } from "../../lab/paths";
import { deployment } from "../support/charts";
import { type EngineProject, standInProject } from "../support/engine-project";
import { has } from "../support/prerequisites";
import { ControlPlane } from "./support/control-plane";

const program = `
  const compiled = (path) => require(${JSON.stringify(join(projectRoot(), "dist/"))} + path);
  const pulumi = require("@pulumi/pulumi");
  const kubernetes = require("@pulumi/kubernetes");
  const kubeconfig = require("node:fs").readFileSync("kubeconfig", "utf8");
  const effects = new (compiled("components/site/effect-warnings").EffectWarnings)({ releases: [] });
  const site = new pulumi.ComponentResource("croft:index:Datacentre", "home", {}, { transformations: [effects.watch] });
  const parent = new pulumi.ComponentResource("croft:volumes:Volumes", "volumes", {}, { parent: site });
  const within = { parent, provider: new kubernetes.Provider("home", { kubeconfig }) };
  const metadata = { name: "app", annotations: { "pulumi.com/skipAwait": "true" } };
  const { withoutStatus } = compiled("components/kubernetes/workload-options");
  const { spec } = ${JSON.stringify(deployment("app", "x.invalid/app:1"))};
  const replicas = Number(process.env.REPLICAS ?? 1);
  new kubernetes.apps.v1.Deployment("app", { metadata, spec: { ...spec, replicas } }, { ...within, ...withoutStatus });
  const erasure = { directory: "/srv/volumes", erase: [process.env.ERASE ?? "git/old"] };
  new kubernetes.batch.v1.Job("erase", { metadata, spec: compiled("components/data/volumes/render").renderErasure(erasure, "x.invalid/sh:1") }, within);
  site.registerOutputs({ exposure: effects.finish(site, {}) });
`;

const path = "/apis/apps/v1/namespaces/default/deployments/app";

const warningsIn = (output: string) => output.match(/(?<=^warning: ).*/gm) ?? [];

describe.runIf(has("engine", "controlPlane"))("Kubernetes objects", { timeout: 240_000 }, () => {
  let plane: ControlPlane;
  let project: EngineProject;
  beforeAll(async () => {
    plane = await ControlPlane.start();
    project = standInProject(program);
    writeFileSync(join(project.folder, "kubeconfig"), plane.kubeconfig(), { mode: 0o600 });
    await project.pulumi("stack", "init", "trial");
  }, 240_000);
  afterAll(() => plane?.stop());

  async function printed(command: string, variables: NodeJS.ProcessEnv = {}): Promise<string> {
    const { code, output } = await project.run([...command.split(" "), "--diff"], variables);
    expect(code, output).toBe(0);
    return output;
  }

  test("a Job that erases is a warning when it is created or replaced, unless the run leaves it out", async () => {
    expect(warningsIn(await printed("up --yes --skip-preview"))).toEqual([
      "DESTROYS DATA: erase the data of git/old",
    ]);
    expect(warningsIn(await printed("preview --expect-no-changes"))).toEqual([]);
    const another = { ERASE: "wiki/db" };
    expect(warningsIn(await printed("preview", another))).toEqual([
      "DESTROYS DATA: erase the data of wiki/db",
    ]);
    expect(warningsIn(await printed("preview --exclude **::erase", another))).toEqual([]);
  });

  test("a workload's new status is not shown, but an edit is", async () => {
    await plane.request("PATCH", `${path}/status`, { status: { collisionCount: 7 } });
    expect(await printed("preview --expect-no-changes")).not.toContain("Deployment");
    expect(await printed("up --yes", { REPLICAS: "3" })).toMatch(/replicas *: 1 => 3/);
  });

  // Broken by: a hook for deletions.
  test("`pulumi destroy` needs no program", async () => {
    await printed("preview --refresh --run-program");
    await printed("destroy --preview-only --run-program");
    project.program("throw new Error('the program has run');");
    expect(await printed("destroy --yes --skip-preview")).toContain("6 deleted");
  });
});
