/** The pure rules of a chart's update. test/lab/applications/chart-changes applies them. */
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { objectChanges } from "#components/releases/charts/changes";
import { allowsDefinitions } from "#components/releases/charts/kinds";
import { isCustomResource } from "#components/releases/charts/objects";
import { postRender } from "#components/releases/charts/post-render";
import { staleWorkloads } from "#components/releases/charts/restarts";
import type { Released } from "#components/releases/live/manifest";
import { deployment } from "#test/support/charts";

const object = (kind: string, fields: object = {}, apiVersion = "v1") =>
  ({ apiVersion, kind, metadata: { name: "wiki" }, ...fields }) as Released;

const withVolume = (volume: object, spec: object = {}, readOnly = false) =>
  deployment("wiki", "wiki:1", spec, {
    containers: [{ name: "app", volumeMounts: [{ name: "v", mountPath: "/v", readOnly }] }],
    volumes: [{ name: "v", ...volume }],
  }) as Released;

function isRestarted(workload: Released, old: Released, next: Released): boolean {
  const changes = objectChanges([workload, old], [workload, next], "wiki");
  return staleWorkloads(changes, [workload, next], { wiki: ["salt"] }, "wiki").length > 0;
}

const secretOf = (stringData: object) => object("Secret", { stringData });
const mapOf = (mode: string, fields: object = {}) =>
  object("ConfigMap", { data: { mode }, ...fields });
const ofMap = { configMap: { name: "wiki" } };
const ofSecret = { secret: { secretName: "wiki" } };
const elsewhere = { metadata: { name: "wiki", namespace: "other" } };

test.each([
  ["a mounted ConfigMap", withVolume(ofMap), mapOf("a"), mapOf("b")],
  ["a projected one", withVolume({ projected: { sources: [ofMap] } }), mapOf("a"), mapOf("b")],
  ["a mounted Secret", withVolume(ofSecret), secretOf({ key: "a" }), secretOf({ key: "b" })],
])("a change of %s restarts a workload", (_, workload, old, next) =>
  expect(isRestarted(workload, old, next)).toBe(true),
);

test.each([
  [
    "a label",
    withVolume(ofMap),
    mapOf("a"),
    mapOf("a", { metadata: { name: "wiki", labels: { a: "b" } } }),
  ],
  ["a generated key", withVolume(ofSecret), secretOf({ salt: "a" }), secretOf({ salt: "b" })],
  ["a ConfigMap with the name of its Secret", withVolume(ofSecret), mapOf("a"), mapOf("b")],
  ["another namespace", withVolume(ofMap), mapOf("a", elsewhere), mapOf("b", elsewhere)],
  [
    "what has `OnDelete`",
    withVolume(ofMap, { updateStrategy: { type: "OnDelete" } }),
    mapOf("a"),
    mapOf("b"),
  ],
])("a change of %s restarts none", (_, workload, old, next) =>
  expect(isRestarted(workload, old, next)).toBe(false),
);

const ofClaim = { persistentVolumeClaim: { claimName: "wiki" } };

const postRendered = (workload: Released): unknown =>
  parse(postRender(stringify(workload), { pins: {}, hasClaims: true }));

test("a single pod that writes to a claim has ended before its successor is placed", () => {
  const matchLabels = { "croft.internal/writer": expect.any(String) as unknown };
  const terms = [{ topologyKey: "kubernetes.io/os", labelSelector: { matchLabels } }];
  const workload = postRendered(withVolume(ofClaim, { strategy: { rollingUpdate: {} } }));
  expect(workload).toHaveProperty("spec.strategy", { type: "Recreate" });
  expect(workload).toMatchObject({ spec: { template: { metadata: { labels: matchLabels } } } });
  expect(workload).toHaveProperty("spec.template.spec.affinity.podAntiAffinity", {
    requiredDuringSchedulingIgnoredDuringExecution: terms,
  });
});

test.each([
  ["only reads a claim", withVolume(ofClaim, {}, true)],
  ["has several replicas", withVolume(ofClaim, { replicas: 2 })],
  ["has no claim", withVolume(ofMap)],
])("a Deployment that %s stays as it is", (_, workload) =>
  expect(postRendered(workload)).toEqual(workload),
);

test.each([
  ["gateway.networking.k8s.io/v1", true],
  ["monitoring.coreos.com/v1", true],
  ["networking.k8s.io/v1", false],
  ["apps/v1", false],
])("%s needs a CRD: %s", (apiVersion, needsCrd) =>
  expect(isCustomResource(object("Any", {}, apiVersion))).toBe(needsCrd),
);

test.each([
  [["get", "patch"], false],
  [["create"], true],
  [["*"], true],
])("a role with %j on CRDs may bring unknown kinds: %s", (verbs, mayBring) => {
  const rules = [
    { apiGroups: ["apiextensions.k8s.io"], resources: ["customresourcedefinitions"], verbs },
  ];
  expect(allowsDefinitions(object("ClusterRole", { rules }))).toBe(mayBring);
});
