/**
 * What the preview says about a changed release, and which versions its data count as. A real run
 * is in test/lab/upgrades/application-upgrades.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import { renderContextOf } from "#components/releases/artifacts";
import { chartMetadata } from "#components/releases/charts/files";
import { describeDowngrades, inspect } from "#components/releases/upgrade/inspect";
import { progressOf, versionsIn } from "#components/releases/upgrade/record";
import { renderContainers } from "#components/releases/render";
import { planUpgrade } from "#components/releases/upgrade/plan";
import { versionsOf } from "#components/releases/upgrade/versions";
import { everyArtifact } from "../../support/artifacts";
import { ancestors } from "../../support/graph";
import { recordingOf, siteOf, stackDocument } from "../../support/stacks";
import { phaseOf } from "#components/releases/upgrade/phase";
import { postgresWarnings } from "#components/releases/charts/changes";
import { layoutOf } from "#components/releases/upgrade/postgres/layout";
import { CannedApi } from "../kubernetes/canned-api";

const app = { image: "wordpress:6.8", ports: [80] };
const db = {
  image: "mariadb:11.8",
  volumes: { "/data": { size: "1Gi", name: "data" } },
  environment: { PASSWORD: "$(secret:password)" },
};
const backups = { to: "gate:/srv/backups", releases: { wiki: {} } };
const documentWith = (programs: object, wiki: object = {}, sections: object = {}) => ({
  ...stackDocument("lab"),
  releases: { wiki: { secrets: { password: "generated" }, programs, ...wiki } },
  ...sections,
});

function revision(
  name: string,
  version: string,
  config: Record<string, unknown>,
  more: object = {},
): StoredRelease {
  const chart = { metadata: { name, version } };
  const manifest = "{ kind: PersistentVolumeClaim, metadata: { name: db } }";
  return {
    name: "wiki",
    namespace: "wiki",
    version: 1,
    info: { status: "deployed" },
    chart,
    config,
    manifest,
    ...more,
  };
}

function ofImages(programs: object, password = "one") {
  const site = siteOf(documentWith(programs));
  const values = renderContainers(
    site.releases[0]!.programs!,
    renderContextOf(site, everyArtifact(site)),
  );
  return revision("programs", "1.0.0", { ...values, secrets: { password } });
}

/** @param wiki further fields of the release @param sections of the site */
function said(
  from: StoredRelease,
  to: StoredRelease,
  wiki: object = {},
  sections: object = {},
  ofData = from,
) {
  const site = siteOf(documentWith({ app, db }, wiki, sections));
  const upgrade = planUpgrade(site, "wiki", "home", site.hosts[0]);
  const declared = {
    release: "wiki",
    namespace: "wiki",
    versions: versionsIn(to),
    values: to.config!,
    upgrade,
  };
  return inspect(from, versionsIn(ofData), declared);
}

const before = ofImages({ app, db });
const upgraded = ofImages({ app, db: { ...db, image: "mariadb:12.1" } });

test.each<[object, string | undefined]>([
  [{ app, db }, undefined],
  [{ app, db: { ...db, image: "mariadb:12.1" } }, "db 11.8 -> 12.1; db restarts"],
  [
    { app, db: { ...db, image: "mysql:9" } },
    "db docker.io/library/mariadb:11.8 -> docker.io/library/mysql:9; db restarts",
  ],
  [{ app, sql: db }, "db is renamed to sql"],
  [{ app, db, cache: { image: "redis:8" } }, "cache is added"],
  [{ db }, "app is removed"],
  [
    { app: { ...app, memory: "2Gi", environment: { A: "b" } }, db },
    "app changes environment, memory; app restarts",
  ],
  [{ app: { ...app, files: { "/a": "b" } }, db }, "app changes files; app restarts"],
  [
    { app: { ...app, ports: [80, 81], replicas: 2 }, db },
    "app changes ports, replicas; nothing restarts",
  ],
])("the line for %j is: %s", (programs, line) =>
  expect(said(before, ofImages(programs)).details).toEqual(line ? [`wiki: ${line}`] : []),
);

test("a job's image is a version, and a change of a job restarts nothing", () => {
  const job = { image: "wordpress:6.8", schedule: "0 3 * * *" };
  const changed = { image: "wordpress:6.9", schedule: "@daily" };
  expect(said(ofImages({ db, job }), ofImages({ db, job: changed })).details).toEqual([
    "wiki: job 6.8 -> 6.9; job changes schedule; nothing restarts",
  ]);
});

test("the line names a new request, HTTP check and liveness", () => {
  const fields = { memoryRequest: "64Mi", healthcheck: { path: "/", port: 80 }, liveness: "2m" };
  expect(said(before, ofImages({ app, db: { ...db, ...fields } })).details).toEqual([
    "wiki: db changes memoryRequest, healthcheck, liveness; db restarts",
  ]);
});

test("a new secret restarts its users, and the line has neither value", () =>
  expect(said(before, ofImages({ app, db }, "two")).details).toEqual([
    "wiki: the secret password changes; db restarts",
  ]));

test("a tag that has moved shows its digests", () => {
  const at = (digit: string) =>
    ofImages({ db: { ...db, image: `mariadb:latest@sha256:${digit.repeat(64)}` } });
  expect(said(at("a"), at("b")).details).toEqual([
    "wiki: db latest@aaaaaaaa -> latest@bbbbbbbb; db restarts",
  ]);
});

test("a backup stops the whole release, and only new versions get one", () => {
  expect(said(before, upgraded, {}, { backups })).toEqual({
    details: ["wiki: db 11.8 -> 12.1; app, db restart; backed up first"],
    warnings: [],
    replaced: "all",
  });
  expect(
    said(before, ofImages({ app, db: { ...db, memory: "2Gi" } }), {}, { backups }).details,
  ).toEqual(["wiki: db changes memory; db restarts"]);
});

test("an upgrade of volumes without a backup gets a warning, unless that is allowed", () => {
  expect(said(before, upgraded).warnings).toEqual([
    "releases.wiki: the new version starts on its data without a backup, and the old one may be unable to read them afterwards. " +
      "Add a `backups` section, and it is backed up first. If this is intended, add `allow: [upgrade-without-backup]` to releases.wiki.",
  ]);
  expect(said({ ...before, manifest: "" }, upgraded).warnings).toEqual([]);
  for (const sections of [{}, { backups }])
    expect(said(before, upgraded, { allow: ["upgrade-without-backup"] }, sections)).toEqual({
      details: ["wiki: db 11.8 -> 12.1; db restarts"],
      warnings: [],
      replaced: ["db"],
    });
});

test("a downgrade gets a warning if the release has data, unless a rollback has exchanged them", () => {
  expect(said(upgraded, before, {}, { backups }).warnings).toEqual([
    "releases.wiki: this is a downgrade on existing data (db 12.1 -> 11.8), and the older version may be unable to read them. " +
      "If your checkout is out of date, update it. To go back together with the data, run `npx croft rollback wiki --stack home`. " +
      "To downgrade on the present data, go on with `npx croft up`.",
  ]);
  expect(said({ ...upgraded, manifest: "" }, before).warnings).toEqual([]);
  expect(said(upgraded, before, {}, { backups }, before).warnings).toEqual([]);
});

test.each([
  [{ app: "a:3.0.0" }, { app: "a:2.0.21" }, ["app 3.0.0 -> 2.0.21"]],
  [{ app: "a:2.9" }, { app: "a:2.10" }, []],
  [{ app: "a:latest" }, { app: "a:2" }, []],
  [{ db: "mariadb:11" }, { db: "mysql:9" }, []],
  [{ "chart.version": "2.0.0" }, { "chart.version": "1.9.0" }, ["chart 2.0.0 -> 1.9.0"]],
  [{ "values.image.tag": "v2" }, { "values.image.tag": "v1" }, ["values.image.tag v2 -> v1"]],
  [{ "values.image.tag": "2" }, { "values.image.tag": "1", "values.image.repository": "b" }, []],
])("the downgrades from %j to %j are %j", (from, to, lines) =>
  expect(describeDowngrades(from, to)).toEqual(lines),
);

describe("a chart", () => {
  const values = { image: { tag: "1", pullPolicy: "Always" }, password: "old", empty: null };

  test("has its version and the values that name images", () =>
    expect(
      versionsOf(
        { name: "wiki", version: "1.2.3" },
        { ...values, db: { image: "db:5", imageTag: 5, tag: "x" } },
      ),
    ).toEqual({
      "chart.version": "1.2.3",
      "values.db.image": "db:5",
      "values.db.imageTag": "5",
      "values.image.tag": "1",
    }));

  test("has a line that quotes no other value, and that names a hook which needs the old version", () => {
    const hooks = [{ events: ["pre-upgrade"] }];
    const to = revision("wiki", "2.0.0", {
      image: { tag: "2", pullPolicy: "Always" },
      password: "new",
    });
    expect(said(revision("wiki", "1.2.3", values, { hooks }), to, {}, { backups }).details).toEqual(
      [
        "wiki: chart 1.2.3 -> 2.0.0; values.image.tag 1 -> 2; values.password changes; all pods restart; " +
          "backed up first, and then started again for its pre-upgrade hook",
      ],
    );
  });

  // Broken by: taking a subchart's version, which would never equal the one in Helm's record.
  test("in an archive has the version of its own Chart.yaml", () => {
    const folder = mkdtempSync(join(tmpdir(), "croft-chart-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, "wiki/charts/db"), { recursive: true });
    writeFileSync(
      join(folder, "wiki/charts/db/Chart.yaml"),
      `name: db\nversion: 9.0.0\n# ${"x".repeat(600)}`,
    );
    writeFileSync(join(folder, "wiki/Chart.yaml"), "name: wiki\nversion: v1.2.3\n");
    execFileSync("tar", ["czf", "wiki.tgz", "wiki/charts", "wiki/Chart.yaml"], { cwd: folder });
    expect(chartMetadata(join(folder, "wiki.tgz"))).toEqual({ name: "wiki", version: "v1.2.3" });
  });
});

// Broken by: a backup of converted data in place of the good one; no backup before the second
// attempt.
test.each([
  ["settled", "new", "deployed", undefined, {}],
  ["prepared", "old", "not begun", {}, { isHeld: true }],
  ["prepared", "old", "not begun", { converted: "db" }, { isHeld: true }],
  ["converted", "old", "not begun", { converted: "db" }, { isHeld: true, staysStopped: true }],
  [
    "converted",
    "old",
    "pending-upgrade",
    { converted: "db" },
    { isHeld: true, staysStopped: true },
  ],
  ["attempted", "old", "failed", {}, {}],
  ["attempted", "old", "not begun", { attempted: true }, {}],
  ["attempted", "new", "deployed", {}, {}],
  ["started", "new", "deployed", {}, { hasStarted: true }],
  ["started", "new", "pending-upgrade", { converted: "db" }, { hasStarted: true }],
  ["restoring", "old", "deployed", { restored: "unfinished" }, { isHeld: true }],
  ["restored", "old", "deployed", { restored: "archive" }, { isHeld: true }],
  ["reverting", "old", "not begun", { restored: "archive" }, { isHeld: true, hasStarted: true }],
  ["resumed", "new", "deployed", { restored: "archive" }, {}],
] as const)(
  "it is %s, with the %s version's data, if Helm's upgrade is %s: %j %j",
  (name, owner, status, fields, flags) => {
    const record = fields && { from: versionsIn(before), images: "", answered: [], ...fields };
    const progress = {
      record,
      images: "",
      isHeld: false,
      hasStarted: false,
      staysStopped: false,
      ...flags,
    };
    const newest = status === "not begun" ? before : { ...upgraded, info: { status } };
    expect(phaseOf(progress, newest)).toEqual({
      name,
      versions: versionsIn(owner === "old" ? before : upgraded),
    });
  },
);

// Broken by: listing only Deployments. A rollback would then back up the restored data as those of
// the newer version.
test.each([
  ["job:2", true, { isHeld: true, hasStarted: false, staysStopped: true }],
  ["job:1", false, { isHeld: false, hasStarted: true, staysStopped: false }],
])("a release that is only a job with %s, suspended: %s, is %j", async (image, suspend, flags) => {
  const annotations = { "meta.helm.sh/release-name": "wiki", "croft.internal/held": "command" };
  const jobTemplate = { spec: { template: { spec: { containers: [{ image }] } } } };
  const record = { from: { wiki: "job:1" }, images: "job:2", answered: [], restored: "archive" };
  const objects: Record<string, object> = {
    "/api/v1/namespaces/wiki/configmaps/croft.wiki.upgrade": {
      data: { record: JSON.stringify(record) },
    },
    "/apis/batch/v1/namespaces/wiki/cronjobs": {
      items: [{ metadata: { annotations }, spec: { suspend, jobTemplate } }],
    },
  };
  const named = { release: "wiki", namespace: "wiki" };
  expect(await progressOf(new CannedApi(({ path }) => objects[path]), named)).toEqual({
    record,
    images: image,
    ...flags,
  });
});

// Broken by: a backup before its script is on the host; stopping the next release while this one is
// still being checked.
test("an upgrade waits for the backups, and the next release for its check", async () => {
  const both = { ...backups, releases: { wiki: {}, visits: {} } };
  const document = documentWith({ app, db }, {}, { backups: both });
  const releases = {
    ...document.releases,
    next: { image: "redis:8", after: ["wiki"] },
    visits: {
      chart: "charts/visits",
      namespace: "visits",
      values: { greeting: "$(secret:wiki.password)" },
    },
  };
  const graph = await recordingOf({ ...document, releases });
  const waitsFor = (name: string) => [
    ...ancestors(graph.resources).get(`croft:releases:ReleaseObjects releases-${name}`)!,
  ];
  expect(waitsFor("wiki")).toContain("croft:backups:HostBackup backups-node1");
  expect(waitsFor("next")).toContain("croft:releases:ReleaseCheck releases-wiki");
  const checks = graph.of("croft:releases:ReleaseCheck");
  expect(checks.map(({ name, secrets }) => [name, secrets])).toEqual([
    ["releases-next", ["kubeconfig", "secrets", "upgrade"]],
    ["releases-visits", ["kubeconfig", "secrets", "upgrade"]],
    ["releases-wiki", ["kubeconfig", "secrets", "upgrade"]],
  ]);
});

describe("another major version of PostgreSQL", () => {
  const home = "/var/lib/postgresql";
  const on = (tag: string, path: string, environment = {}, name = "data") =>
    ofImages({
      app: { ...app, environment: db.environment },
      db: {
        image: `postgres:${tag}`,
        environment,
        volumes: { [home + path]: { size: "1Gi", name } },
      },
    });

  test.each<[string, Parameters<typeof on>, "details" | "warnings" | "refusals", string]>([
    [
      "as `update` writes it",
      ["18", ""],
      "details",
      "wiki: db 16 -> 18; its data are converted; wiki stops meanwhile; backed up first",
    ],
    [
      "with a PGDATA of its own",
      ["17-alpine", "/data", { PGDATA: `${home}/data/17/docker` }],
      "details",
      "its data are converted",
    ],
    [
      "in the same folder",
      ["17", "/data"],
      "warnings",
      "unless you have converted its data yourself",
    ],
    ["at the old path", ["18", "/data"], "refusals", "npx croft update wiki/db --to 18"],
    ["on another volume", ["18", "", {}, "other"], "warnings", "Croft does not convert these"],
    ["backwards", ["15", "/data"], "refusals", "npx croft rollback wiki"],
    ["is none within 16", ["16.9", "/data"], "details", "db 16 -> 16.9; app, db restart"],
  ])("%s", (_, next, part, text) =>
    expect(said(on("16", "/data"), on(...next), {}, { backups })[part]).toEqual([
      expect.stringContaining(text),
    ]),
  );

  test.each([
    [18, `${home}/data`, "18/docker", home, undefined],
    [17, home, ".", `${home}/data`, undefined],
    [17, `${home}/data`, "17/docker", `${home}/data`, `${home}/data/17/docker`],
    [17, home, "./pgdata", `${home}/data`, `${home}/data/pgdata`],
    [19, "/db", "19/docker", "/db", "/db/19/docker"],
  ])("%i finds the volume at %s with its data in %s", (major, from, folder, to, pgdata) =>
    expect(layoutOf(major, from, folder)).toEqual({ from, to, pgdata }),
  );

  test("in a chart gets a warning", () => {
    const [old, next] = ["17.5.0-debian-12", "18.0.0-debian-12"].map((tag) => ({
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: { name: "db" },
      spec: {
        volumeClaimTemplates: [],
        template: { spec: { containers: [{ image: `bitnami/postgresql:${tag}` }] } },
      },
    }));
    expect(postgresWarnings([{ old, next }, { old, next: old }, { next }])).toEqual([
      expect.stringContaining("from PostgreSQL 17 to 18"),
    ]);
  });
});
