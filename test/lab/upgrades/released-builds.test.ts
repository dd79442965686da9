/**
 * Croft 0.2.0 builds two images with buildah, and this version takes the site over. The test
 * creates a twin of one node, and removes it.
 */
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readContext } from "#components/addons/builds/live/context";
import { buildsFolder } from "#components/addons/builds/live/places";
import { buildOf } from "#components/releases/schema/build";
import { folderWith, writeFiles } from "../../support/contexts";
import { takeOver } from "../support/released";
import { releasedProject, releasedSite } from "../support/released-project";
import { LabSite } from "../support/site";
import { answerOf, baseImage, toyApp, toyDockerfile, toyInventory } from "../support/toy";

const stack = "buildah";
const context = folderWith({ Dockerfile: toyDockerfile, "app.py": toyApp("first") });
const firstTag = readContext(buildOf(context), "/").tag;

function declare(more: object = {}): void {
  const releases = {
    toy: { build: { context, ...more }, page: { name: "toy", port: 3000 } },
    base: { image: baseImage, entrypoint: ["sleep", "infinity"] },
  };
  LabSite.declare(stack, toyInventory(stack, { releases }));
}

let project: string;
let site: LabSite;
let layer: string;
const answer = () => expect.poll(() => answerOf(site), { timeout: 180_000, interval: 1000 });
const pods = () =>
  site.on("one", "kubectl --kubeconfig /etc/kubernetes/admin.conf -n toy get pods -o name");

beforeAll(async () => {
  declare();
  project = releasedProject("e2896ccf", stack);
  site = await releasedSite(project, stack);
  await site.up();
  writeFiles(context, { "app.py": toyApp("second") });
  await site.up();
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(project, { recursive: true });
});

test("the takeover installs BuildKit, and neither builds nor restarts the application", async () => {
  await answer().toMatch(/^second /);
  layer = (await answerOf(site)).split(" ")[1]!;
  const before = await pods();
  const shown = await takeOver(site, project);
  const ofBuilds = shown.filter(({ name }) => name.startsWith("builds"));
  expect(ofBuilds).toMatchObject([{ op: "create", name: "builds-one" }]);
  expect(await pods()).toBe(before);
  await answer().toBe(`second ${layer}`);
  expect(await site.preview()).toEqual([]);
});

test("an edit is built by BuildKit, whose cache replaces buildah's", async () => {
  writeFiles(context, { "app.py": toyApp("third") });
  await site.up();
  await answer().toMatch(/^third /);
  expect(await site.on("one", `ls ${buildsFolder}/cache`)).toBe("buildkit\ntemporary\n");
});

test("a pin brings an image of buildah back from the registry", async () => {
  await site.on("one", `ctr -n k8s.io images rm builds.croft.internal/toy/toy:${firstTag}`);
  declare({ pin: firstTag });
  cpSync(`stacks/${stack}.yaml`, join(project, `stacks/${stack}.yaml`));
  await site.up();
  await answer().toBe(`first ${layer}`);
  expect(await site.preview()).toEqual([]);
});
