/**
 * The example `trio` with plain `pulumi`, and one small member each of Kafka and Cassandra:
 * `applications/kafka` and `applications/cassandra` have three. Not proved here, without the
 * internet: Kafka UI.
 */
import { afterAll, expect, test } from "vitest";
import { ExampleSite } from "../support/example-site";

const example = new ExampleSite("trio", {
  "releases.kafka.values.replicas": 1,
  "releases.kafka.values.heap": "256m",
  "releases.cassandra.values.replicas": 1,
  "releases.cassandra.values.heap": "512M",
});
afterAll(() => example.remove());

test("it comes up, and its preview is empty", { timeout: 3_600_000 }, async () => {
  expect(await example.raise()).toContain("backups.copyTo");
  for (const name of ["kafka", "cassandra"])
    await example.site.on(
      "workstation",
      `kubectl -n ${name} rollout status statefulset/${name} --timeout=150s`,
    );
  await example.croft("backup", "state");
  await example.expectEmptyPreview();
});
