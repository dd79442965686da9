import { expect, test } from "vitest";
import { planPolicies } from "#components/addons/network-policies/plan";
import { blockedWarnings, openChartWarnings } from "#components/addons/network-policies/warnings";
import { siteOf } from "#test/support/stacks";
import { siteWith } from "../../releases/charts/rendered-site";
import { image, inventory } from "./inventory";

const naming = (text: string, db: object = {}) =>
  blockedWarnings(
    siteOf(
      inventory({
        db: { image, ports: [5432], secrets: { db: "generated" }, ...db },
        wiki: { image, environment: { A: text } },
      }),
    ),
  );

test.each(["db.db", "postgres://me@db.db:5432/a", "http://db.db.svc.cluster.local/"])(
  "a release that names %s is warned until it is admitted",
  (text) => {
    expect(naming(text)).toEqual([
      "releases.wiki names db.db, but db does not admit it, so its connections time out; add wiki to releases.db.networkPolicy.from",
    ]);
    expect(naming(text, { networkPolicy: { from: ["wiki"] } })).toEqual([]);
  },
);

test.each(["/data/db.db", "$(secret:db.db)", "db.db.example.org", "my-db.db"])(
  "%s is no Service",
  (text) => expect(naming(text)).toEqual([]),
);

test("an exposed port needs no admission", () =>
  expect(naming("db.db:5432", { expose: { port: 5432 } })).toEqual([]));

test("a chart's values are searched too", () => {
  const wiki = { chart: "charts/wiki", values: { servers: [{ host: "db.db" }] } };
  expect(blockedWarnings(siteOf(inventory({ db: { image }, wiki })))).toHaveLength(1);
});

const object = (kind: string, spec: object) => ({
  apiVersion: "v1",
  kind,
  metadata: { name: "a" },
  spec,
});

test.each([
  ["wiki", false, [], 0, /^$/],
  ["wiki", true, [], 1, /^$/],
  ["default", true, [], 1, /^$/],
  ["kube-system", true, [], 1, /^$/],
  ["wiki", true, [object("Pod", { hostNetwork: true })], 0, /has `hostNetwork`/],
  ["wiki", true, [object("NetworkPolicy", { ingress: [{}] })], 1, /admits every pod/],
])(
  "a chart in %s with chartPolicies %s and %j has %i policies",
  (namespace, chartPolicies, objects, count, warning) => {
    const site = siteWith(
      objects,
      { namespace },
      {
        kubernetes: {
          version: "v1.36.8",
          containerd: "2.2.0",
          parallelReleases: 2,
          networkPolicies: true,
          chartPolicies,
        },
      },
    );
    expect(planPolicies(site)).toHaveLength(count);
    expect(openChartWarnings(site).join()).toMatch(warning);
  },
);
