import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Datacentre } from "../../components/datacentre";
import { withProjectFiles } from "../../program/stack";
import { everyArtifact } from "../support/artifacts";
import { everySecret } from "../support/datacentre";
import { record } from "../support/record";
import { siteOf, stackDocument } from "../support/stacks";

// Broken by: hashing a chart or a build context in a component.
test("once a site is loaded, its components need no file of the project", async () => {
  const project = mkdtempSync(join(tmpdir(), "croft-project-"));
  const chart = join(project, "visits");
  cpSync("charts/visits", chart, { recursive: true });
  const lab = siteOf(stackDocument("lab"));
  const releases = lab.releases.map((release) => (release.chart ? { ...release, chart } : release));
  const loaded = withProjectFiles({ ...lab, releases }, everyArtifact(lab), project);
  const secrets = everySecret((name) => name);
  const inputs = async () => {
    const recording = await record(() => void new Datacentre("lab", { ...loaded, secrets }));
    return recording.lookUp("croft:releases:ReleaseObjects", "releases-visits").inputs;
  };

  const before = await inputs();
  rmSync(project, { recursive: true });
  expect(await inputs()).toEqual(before);
  expect(before["values"]).toMatchObject({
    global: { chartDigest: loaded.artifacts.charts.ofReleases["visits"]!.digest },
  });
});
