/**
 * A change of a chart's version, on a real API server and with Helm's own records. No pod runs
 * here.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { kind } from "../../components/releases/kinds/release-objects/kind";
import { FakeSession } from "../components/kubernetes/fake-session";
import { has } from "../support/prerequisites";
import { at, ReleaseSite } from "./support/release-site";

describe.runIf(has("controlPlane"))("a release whose version changes", () => {
  let site: ReleaseSite;
  beforeAll(async () => {
    site = await ReleaseSite.start();
    site.install();
    site.upgrade("--description", "Croft");
  });
  afterAll(() => site?.stop());

  const session = new FakeSession({});
  const next = () => ({ ...site.inputs, versions: { "chart.version": "2.0.0" } });

  test("has the version of Helm's record, also in the state of an older Croft", async () => {
    const older = { ...site.inputs, versions: undefined, upgrade: undefined };
    const live = await kind.read(session, older as never);
    expect([live?.inputs.versions, live?.outputs]).toEqual([
      site.inputs.versions,
      { description: "Croft", takenOverAs: "" },
    ]);
    expect((await live?.inspect?.(site.inputs))?.details).toEqual([]);
    expect((await live?.inspect?.(next()))?.details).toEqual(["hi: chart 1.0.0 -> 2.0.0"]);
  });

  // Broken by: restoring the replicas first, which starts one version on the data of the other.
  test("stays stopped until Helm starts the new one", async () => {
    await site.edit(at.deployment, { spec: { replicas: 0 } });
    await site.remove(at.map);
    // The description of the read, which a preview has planned. The version itself makes Helm run.
    expect(await kind.update(session, site.inputs, next(), ["versions"])).toEqual({
      description: "Croft",
      takenOverAs: "",
    });
    expect(Object.keys(await site.seen())).toEqual(["Deployment web/hi spec.replicas"]);
    site.upgrade();
    expect(await site.seen()).toEqual({});
  });
});
