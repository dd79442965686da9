/**
 * Pods that are missing or were evicted. Not proved here: that a real cluster lists them like this.
 */
import { expect, test } from "vitest";
import { leaseLabel } from "#components/data/lifecycle/lease";
import { siteOf, stackDocument } from "../../support/stacks";
import { answer, type Answers, DAY, node, now, objects, podOf, problems, report } from "./answers";

const time = (secondsAgo: number) => new Date((now - secondsAgo) * 1000).toISOString();
const withPods = (...pods: string[]) => ({ cluster: objects(node("node3"), ...pods) });

const image = "mariadb:11.8";
const programs = {
  db: { image },
  "db-admin": { image },
  migrate: { image, runBefore: "db" },
  dump: { image, schedule: "@daily" },
  paused: { image, replicas: 0 },
  proxy: { image, network: "db-admin" },
};
const site = siteOf({ ...stackDocument("lab"), releases: { wiki: { programs } } });
const [db, admin] = [podOf("wiki", "db"), podOf("wiki", "db-admin")];

function backup(renewedAgo: number): Answers {
  const spec = { holderIdentity: "backup", renewTime: time(renewedAgo), leaseDurationSeconds: 90 };
  const items = [
    {
      metadata: {
        labels: { [leaseLabel]: "wiki" },
        annotations: { "croft.internal/operation": "backup" },
      },
      spec,
    },
  ];
  return { leases: answer({ leases: JSON.stringify({ items }) }) };
}

test.each<[string, string[], Answers]>([
  ["all pods run", [], withPods(db, admin)],
  ["only namesakes run", ["db"], withPods(admin, podOf("shop", "db"))],
  ["a shared pod is missing", ["db-admin", "proxy"], withPods(db)],
  ["a pod has ended", ["db"], withPods(admin, podOf("wiki", "db", { phase: "Failed" }))],
  ["a backup runs", [], backup(5)],
  ["a backup has died", ["db"], { ...withPods(admin), ...backup(100) }],
  ["the Leases are unknown", [], { leases: answer({}, { code: 124 }) }],
])("if %s, the containers without a pod are %j", (_, names, all) =>
  expect(problems(report({ all: { jobs: answer({}), ...all } }, site))).toEqual(
    names.map((name) => `release wiki: the container ${name} has no pod`),
  ),
);

/** @see Kubernetes, pkg/kubelet/eviction/helpers.go */
const message = "The node was low on resource: memory.";
const evicted = (name: string, days: number) =>
  podOf("wiki", name, {
    phase: "Failed",
    reason: "Evicted",
    message: `${message} `,
    conditions: [
      { type: "DisruptionTarget", status: "True", lastTransitionTime: time(days * DAY) },
      { type: "PodScheduled", status: "True", lastTransitionTime: time(90 * DAY) },
    ],
  });
const event = (pod: string) => ({
  evictions: answer({ evictions: `node3|wiki/${pod}|${time(300)}|${message} ` }),
});

test.each<[string, Answers]>([
  [
    "a-5d9c-x 2 days ago, and 1 other before it",
    withPods(evicted("b", 3), evicted("a", 2), evicted("old", 8)),
  ],
  // Broken by: looking only at pods. A StatefulSet deletes its evicted one.
  ["db-0 5 minutes ago", event("db-0")],
  ["a-5d9c-x 5 minutes ago", { ...withPods(evicted("a", 0.01)), ...event("a-5d9c-x") }],
])("a node has evicted %s", (text, all) =>
  expect(problems(report({ all }))).toEqual([
    `node3: has evicted the pod wiki/${text}: ${message}`,
  ]),
);
