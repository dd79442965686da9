/**
 * The targets of `up RELEASE`, against the resources that the program declares before and after an
 * edit.
 */
import { expect, test } from "vitest";
import { planPartialRun, prerequisiteAdvice } from "#commands/up/named-releases";
import { planFingerprints } from "#components/site/partial-runs/fingerprints";
import { type Document, recordingOf, siteOf, stackDocument } from "../../support/stacks";
import { eventsBetween } from "./events";

const wiki = { image: "wiki:1", ports: [80], page: { name: "wiki", port: 80 } };
const git = {
  image: "git:1",
  ports: [22],
  volumes: { "/data": "1Gi" },
  page: { name: "git", port: 22 },
};
const everything = {
  ...wiki,
  page: [
    { name: "wiki", port: 80, login: { except: ["/api"] } },
    { name: "docs", port: 80, from: "internet" },
  ],
  volumes: {
    "/data": "1Gi",
    "/cache": { size: "1Gi", local: true },
    "/srv": { path: "/srv/wiki" },
  },
  expose: { port: 8001, servicePort: 80 },
  metrics: { port: 80 },
  secrets: { key: "generated" },
  environment: { KEY: "$(secret:key)" },
  networkPolicy: { from: ["git"] },
};

/** A site with load balancers, Ceph, DNS, monitoring and backups. */
function documentWith(releases: object, more: object = {}): Document {
  const document = stackDocument("optiplex");
  const [first = ""] = Object.keys(document.hosts);
  const worker = siteOf(document).hosts.find(({ roles }) => roles.includes("worker"))!.name;
  const web = { ...(document["web"] as object), users: ["me"] };
  const placed = Object.entries(releases).map(([name, release]) => [
    name,
    { ...(release as object), host: worker },
  ]);
  const backups = { to: `${first}:/srv/backups` };
  const mesh = { ...(document["mesh"] as object), endpoint: "home.example.org" };
  return { ...document, mesh, web, backups, releases: Object.fromEntries(placed), ...more };
}

function plan(before: Document, after: Document, releases = ["wiki"]) {
  const resources = [
    { type: "croft:partial-runs:AppliedSite", inputs: planFingerprints(siteOf(before)) },
  ];
  return planPartialRun(
    { stack: "home", releases },
    siteOf(after),
    JSON.stringify({ deployment: { resources } }),
  );
}

/** @see UrnTargets in pkg/resource/deploy of Pulumi */
function matches(urn: string, pattern: string): boolean {
  const literal = pattern.replace(/[$.]/g, "\\$&");
  return new RegExp(
    `^${literal.replace(/\*\*?/g, (stars) => (stars === "*" ? "[^:]*" : ".*"))}$`,
  ).test(urn);
}

/** Inputs whose differences no preview shows, and one that the mocks leave without a value. */
const silent = /^(demand|run|upgrade|namespaces|sizes|osdMemoryTargetBytes)\b/;

async function changedUrns(before: Document, after: Document): Promise<string[]> {
  return eventsBetween(await recordingOf(before), await recordingOf(after)).flatMap((event) => {
    if (!("resourcePreEvent" in event)) return [];
    const { op, urn, detailedDiff } = event.resourcePreEvent.metadata;
    const isShown =
      op !== "update" || Object.keys(detailedDiff!).some((path) => !silent.test(path));
    return op !== "same" && isShown ? urn : [];
  });
}

const ownEdits = {
  image: "mariadb:11.8",
  environment: { PGDATA: "/data/db", URL: "http://git.git:22" },
  entrypoint: ["sh"],
  command: ["serve"],
  files: { "/etc/wiki": "text" },
  memory: "3Gi",
  memoryRequest: "1Gi",
  cpu: 2,
  healthcheck: { path: "/health" },
  liveness: "60s",
  user: "1000:1000",
  readOnlyRoot: true,
  tmpfs: { "/tmp": "10Mi" },
  timeout: "15m",
  after: ["git"],
};

// Broken by: a shared resource that reads a field which the fingerprints leave out, or that the
// targets lack.
test.each<[string, object, object, boolean]>([
  ["a new release", { git }, { git, wiki: everything }, false],
  ["the first release", {}, { wiki: { ...everything, networkPolicy: {} } }, false],
  ["a release that gains entries", { git, wiki }, { git, wiki: everything }, false],
  [
    "a release that loses them",
    { git, wiki: everything },
    { git, wiki: { ...git, page: undefined } },
    false,
  ],
  [
    "edits of its container",
    { git, wiki: everything },
    { git, wiki: { ...everything, ...ownEdits } },
    true,
  ],
])(
  "for %s, the targets have all that changes, and no release's but its own",
  async (_, olds, news, isSelfContained) => {
    const [before, after] = [documentWith(olds), documentWith(news)];
    const run = plan(before, after);
    const isTarget = (urn: string) => run.targets.some((pattern) => matches(urn, pattern));
    const changed = await changedUrns(before, after);
    expect(changed.length).toBeGreaterThan(2);
    expect(changed.filter((urn) => !isTarget(urn))).toEqual([]);
    expect(run.isSelfContained).toBe(isSelfContained);
    const all = await changedUrns(documentWith({}), after);
    expect(all.filter((urn) => /::(releases|web|ports)-git/.test(urn)).filter(isTarget)).toEqual(
      [],
    );
  },
);

const base = documentWith({ git, wiki });

test.each<[string, Document, string]>([
  [
    "another release's port",
    documentWith({ git: { ...git, expose: { port: 2222, servicePort: 22 } }, wiki }),
    "up wiki git",
  ],
  ["another new release", documentWith({ git, wiki, new: { image: "new:1" } }), "up wiki new"],
  ["a removed release", documentWith({ wiki }), "up"],
  [
    "a new route beside an edit of the site",
    documentWith({ git, wiki: everything }, { timeServers: ["ntp.example.org"] }),
    "up",
  ],
  [
    "a stop timeout that the kubelets need",
    documentWith({ git, wiki: { ...wiki, stopTimeout: "10m" } }),
    "up",
  ],
])("it refuses with %s", (_, after, advice) =>
  expect(() => plan(base, after)).toThrow(`Run \`npx croft ${advice} --stack home\`.`),
);

test("edits that stay within another release or outside the releases do not hold it up", () => {
  const edited = { git: { ...git, ...ownEdits, after: [] }, wiki };
  expect(plan(base, documentWith(edited))).toEqual(plan(base, base));
  const withSiteEdit = plan(base, documentWith(edited, { timeServers: ["ntp.example.org"] }));
  expect(withSiteEdit).toEqual({ ...plan(base, base), isSelfContained: false });
});

test("an unknown name, and a state without the record, are refused", () => {
  expect(() => plan(base, base, ["wikki"])).toThrow(
    "there is no release wikki; did you mean wiki?",
  );
  const selection = { stack: "home", releases: ["wiki"] };
  expect(() => planPartialRun(selection, siteOf(base), '{"deployment":{}}')).toThrow(
    "Run `npx croft up --stack home`.",
  );
});

test.each([
  ["releases-git", "git must be installed first. Run `npx croft up wiki git --stack home`."],
  [
    "kubernetes-node4",
    "This needs changes in the rest of the site. Run `npx croft up --stack home`.",
  ],
])("a missing %s is explained", (name, advice) => {
  const output = `Resource 'urn:a::b::c::releases-wiki' depends on 'urn:a::b::c::${name}' which was was not specified in --target list.`;
  expect(prerequisiteAdvice({ stack: "home", releases: ["wiki"] }, siteOf(base), output)).toBe(
    advice,
  );
});
