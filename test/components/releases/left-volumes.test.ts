/**
 * Which folders an edit leaves behind, for paths and charts. release-data.test.ts has the claims of
 * images, and the refusals.
 */
import { expect, test } from "vitest";
import { leftVolumes } from "#components/releases/data/left-volumes";
import { formerMounts } from "#components/migrations/release-data";
import { planMounts } from "#components/releases/data/mount-plan";
import type { DataVolumes } from "#components/releases/data/mounts";
import { planDataPlaces } from "#components/releases/data/guard";
import { siteOf } from "../../commands/host/site";
import { siteWith } from "./charts/rendered-site";

const left = (before: DataVolumes, after: DataVolumes) =>
  leftVolumes(before, after).map(({ from, to }) => [from.source, to?.source]);

const siteOfImage = (volume: unknown, host = "nuc") => {
  const release = { image: "a:1", host, volumes: { "/data": volume } };
  return siteOf(["nuc", "nas"], `releases: ${JSON.stringify({ wiki: release })}`);
};
const ofImage = (...args: Parameters<typeof siteOfImage>) => planMounts(siteOfImage(...args));
const path = { path: "/srv/wiki" };
const onNuc = { ...path, host: "nuc" };

test.each<[string, DataVolumes, unknown[]]>([
  ["another host", ofImage(path, "nas"), [[onNuc, { ...path, host: "nas" }]]],
  ["a misspelt path", ofImage({ path: "/srv/wki" }), [[onNuc, { path: "/srv/wki", host: "nuc" }]]],
  ["a claim in its place", ofImage("1Gi"), [[onNuc, { claim: "wiki/wiki-data", host: "nuc" }]]],
  ["`readOnly`", ofImage({ ...path, readOnly: true }), []],
])("of a path, %s leaves %j", (_, after, expected) =>
  expect(left(ofImage(path), after)).toEqual(expected),
);

test("a state without `mounts` protects a path too", () => {
  const { volumes } = planDataPlaces(siteOfImage(path), "home");
  const declared = planDataPlaces(siteOfImage({ path: "/srv/wki" }), "home");
  expect(left(formerMounts(volumes, declared), declared.mounts)).toEqual([
    [onNuc, { path: "/srv/wki", host: "nuc" }],
  ]);
});

/** A StatefulSet with PostgreSQL. */
function ofChart({ name = "db", major = 17, replicas = 1, mount = {}, className = "shared" } = {}) {
  const volumeMounts = [{ name: "data", mountPath: "/var/lib/postgresql/data", ...mount }];
  const claim = { storageClassName: className, resources: { requests: { storage: "1Gi" } } };
  const spec = {
    replicas,
    template: { spec: { containers: [{ name: "pg", image: `postgres:${major}`, volumeMounts }] } },
    volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }],
  };
  const workload = { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name }, spec };
  return planMounts(siteWith([workload], { namespace: "wiki" }, { volumes: {} }));
}
const claim = { claim: "wiki/data-db-0" };

test.each<[string, Parameters<typeof ofChart>[0], unknown[]]>([
  ["a renamed workload", { name: "pg" }, [[claim, { claim: "wiki/data-pg-0" }]]],
  ["a new subPath", { mount: { subPath: "pg" } }, [[claim, { ...claim, subPath: "pg" }]]],
  ["a version that looks elsewhere", { major: 18 }, [[claim, undefined]]],
  ["another number of replicas", { replicas: 0 }, []],
])("of a chart, %s leaves %j", (_, change, expected) =>
  expect(left(ofChart(), ofChart(change))).toEqual(expected),
);

test("a claim of another StorageClass is not left unnoticed either", () =>
  expect(
    left(ofChart({ className: "nas" }), ofChart({ className: "nas", name: "pg" })),
  ).toHaveLength(1));
