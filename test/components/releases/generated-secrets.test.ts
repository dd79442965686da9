/**
 * A new seed on existing data. The scripts run in the real shell; test/lab/setup/plain-pulumi has a
 * real database.
 */
import { join } from "node:path";
import { expect, test } from "vitest";
import { kind } from "#components/releases/kinds/release-data/kind";
import type { ReleaseDataInputs } from "#components/releases/kinds/release-data/resource";
import { recordingOf, stackDocument } from "../../support/stacks";
import { StandInHost } from "../kubernetes/stand-in-host";

const environment = { PASSWORD: "$(secret:password)", TOKEN: "$(secret:token)" };
const secrets = { password: "generated", token: "given" };
const wiki = { image: "mariadb:11.8", volumes: { "/data": "2Gi" }, environment, secrets };

/** @param files of the host, in which `volumes` is the shared directory */
async function siteWith(files: Record<string, string>, more = {}) {
  const host = new StandInHost({}, { "volumes/README": "", ...files });
  const releases = structuredClone({ wiki: { ...wiki, ...more } });
  const recording = await recordingOf({ ...stackDocument("lab"), releases });
  const first = {
    ...(recording.lookUp(kind.type, "releases").inputs as unknown as ReleaseDataInputs),
    directory: join(host.folder, "volumes"),
  };
  await kind.create(host, first);
  return { host, first, reseeded: { ...first, generated: { "wiki.password": "another" } } };
}
const data = { "volumes/wiki/wiki-data/data/table": "" };
const refusal =
  "the data of wiki were made with another secretSeed, and a database keeps its first password. Get Pulumi.test.yaml back from " +
  "Git, or from the backups with `npx croft restore state`. If this is intended, add `allow: [secret-changes]` to releases.wiki";

test("another seed is refused on data, by the state or, after a destroy, by the workers", async () => {
  const { host, first, reseeded } = await siteWith(data);
  expect(Object.keys(first.generated)).toEqual(["wiki.password"]);
  expect(await kind.refuse!(new StandInHost(), reseeded, first)).toEqual([refusal]);
  await kind.delete(host, first);
  expect(await kind.refuse!(host, reseeded)).toEqual([refusal]);
  expect(await kind.refuse!(host, first)).toEqual([]);
});

test.each([
  ["whose volume is empty", {}, {}],
  ["that allows it", data, { allow: ["secret-changes"] }],
])("a release %s takes another seed, which counts from then on", async (_, files, more) => {
  const { host, first, reseeded } = await siteWith(files, more);
  expect(await kind.refuse!(host, reseeded, first)).toEqual([]);
  await kind.update(host, first, reseeded, ["generated"]);
  expect(host.text("generated/wiki.password")).toBe("another\n");
});
