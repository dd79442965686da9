/**
 * A pull request of the real Renovate, which asks the lab's registry, is applied with plain
 * `pulumi`.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { writeFolder } from "../../support/charts";
import { renovate } from "../../support/renovate";
import { declareInitSite } from "../support/init-site";
import { LabSite } from "../support/site";

const stack = "renovated";
const file = `stacks/${stack}.yaml`;
const { olderGitea, gitea } = applicationRecipes;
const project = mkdtempSync(join(tmpdir(), "croft-renovated-"));
let site: LabSite;

function declare(image: string): void {
  const volumes = { "/var/lib/gitea": "1Gi", "/etc/gitea": "1Gi" };
  const git = { image, user: 1000, page: { name: "git", port: 3000 }, volumes };
  declareInitSite(stack, { edits: { releases: { git } } });
}

beforeAll(async () => {
  // The lab's registry gets both versions.
  declare(gitea.image);
  await LabSite.bare(stack);
  declare(olderGitea.image);
  site = await LabSite.raise(stack);
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(project, { recursive: true });
});

const inGitea = (command: string) =>
  site.on("workstation", `kubectl -n git exec deployment/git -- sh -c '${command}'`);

test("its pull request passes `croft check`, and upgrades the release after a backup", async () => {
  const overlay = parse(readFileSync(site.environment["CROFT_OVERLAY"]!, "utf8")) as {
    artifacts: { mirror: { registry: string } };
  };
  const mirror = new URL(overlay.artifacts.mirror.registry);
  writeFolder(project, { [file]: readFileSync(file, "utf8") });
  const branches = await renovate(project, {
    hostRules: [{ matchHost: mirror.hostname, insecureRegistry: true }],
    packageRules: [{ matchDepNames: ["*"], overridePackageName: `${mirror.host}/gitea` }],
  });
  const texts = Object.values(branches).map(({ files }) => files[file]!);
  const upgraded = texts.filter((text) => text.includes(`${gitea.image}@sha256:`));
  expect(upgraded).toHaveLength(1);

  await inGitea("echo kept >/var/lib/gitea/note");
  const before = await inGitea("gitea --version");
  LabSite.declare(stack, upgraded[0]!);
  const checked = await site.run("node", ["dist/program/croft.js", "check", "--stack", stack]);
  expect(checked.code, checked.stdout + checked.stderr).toBe(0);
  const { code, output } = await site.tryUp();
  expect([code, output]).toEqual([0, expect.stringContaining("backed up first")]);
  expect(await inGitea("gitea --version")).not.toBe(before);
  expect(await inGitea("cat /var/lib/gitea/note")).toBe("kept\n");
  expect(await site.preview()).toEqual([]);
});
