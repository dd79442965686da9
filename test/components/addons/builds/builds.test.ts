/**
 * The resources of a site with builds, and what their preview refuses. test/lab/builds/builder runs
 * them.
 */
import { describe, expect, test } from "vitest";
import { statedIn, versionsOf, wantedRows } from "#artifacts/stated";
import { partsNamed, partsOf } from "#commands/release-versions";
import {
  buildOptions,
  renderRegistries,
} from "#components/addons/builds/kinds/built-images/building";
import { kind } from "#components/addons/builds/kinds/built-images/kind";
import type { BuiltImagesInputs } from "#components/addons/builds/kinds/built-images/resource";
import { readContext } from "#components/addons/builds/live/context";
import { missingBuilds } from "#components/addons/builds/missing";
import { prepareBuilds } from "#components/addons/builds/layer";
import { buildOf } from "#components/releases/schema/build";
import { buildsArtifactFaults } from "#components/addons/builds/plan";
import { withoutAccess } from "#provider/address-book";
import { everyArtifact } from "#test/support/artifacts";
import { folderWith } from "#test/support/contexts";
import { ancestors, difference } from "#test/support/graph";
import { documentOf, recordingOf, siteOf } from "#test/support/stacks";

const helm = "kubernetes:helm.sh/v3:Release";
const [first, edited] = ["one", "two"].map((line) => folderWith({ Dockerfile: "", line })) as [
  string,
  string,
];
const tag = readContext(buildOf(first), "/").tag;
const tags = { toy: tag };

/** @param a further fields of that host */
function inventory(toy: object, more: object = {}, a = "") {
  const base = documentOf(`
site: hut
defaults: 2027
classes: { pc: { architecture: amd64, roles: [worker] }, pi: { architecture: arm64, roles: [worker] } }
hosts:
  a: { class: pc, address: 192.168.1.21, mesh: 10.66.0.21${a} }
  b: { class: pc, address: 192.168.1.22, mesh: 10.66.0.22 }
  c: { class: pi, address: 192.168.1.23, mesh: 10.66.0.23 }
  d: { class: head, address: 192.168.1.24, mesh: 10.66.0.24 }
mesh: { kind: wireguard, network: 10.66.0.0/24 }
kubernetes: { version: v1.36.8, containerd: 2.2.0, parallelReleases: 2 }
`);
  const classes = {
    ...(base["classes"] as object),
    head: { architecture: "amd64", roles: ["control-plane"] },
  };
  return { ...base, classes, releases: { toy, other: { image: "mariadb:11.8" } }, ...more };
}

const imageOf = async (document: ReturnType<typeof inventory>) =>
  (await recordingOf(document)).lookUp(kind.type, "releases-toy")
    .inputs as unknown as BuiltImagesInputs;

test("one worker of each architecture builds, for the workers that may run the pod", async () => {
  const hostsOf = async (toy: object, more?: object) => {
    const { builders, nodes } = withoutAccess(await imageOf(inventory(toy, more)));
    return { builders, nodes };
  };
  expect(await hostsOf({ build: first })).toEqual({
    builders: { a: { tags }, c: { tags } },
    nodes: { a: { tags, builder: "a" }, b: { tags, builder: "a" }, c: { tags, builder: "c" } },
  });
  expect(await hostsOf({ build: first, host: "a" }, { builds: { hosts: ["b"] } })).toEqual({
    builders: { b: { tags } },
    nodes: { a: { tags, builder: "b" } },
  });
});

test("only builders get packages, and a site without builds gets nothing", () => {
  const shares = (toy: object) => {
    const site = siteOf(inventory(toy, { builds: { hosts: ["a"] } }));
    return site.hosts.map((host) => prepareBuilds(site, host));
  };
  expect(shares({ image: "a:1" })).toEqual([{}, {}, {}, {}]);
  const [a, ...others] = shares({ build: first, host: "b" });
  expect(a!.packages).toEqual(["ca-certificates", "docker-registry"]);
  const hosts = 'server = "http://10.66.0.21:5099"\ncapabilities = ["pull", "resolve"]\n';
  expect(others).toEqual([
    { files: { "/etc/containerd/certs.d/builds.croft.internal/hosts.toml": hosts } },
    {},
    {},
  ]);
});

// Broken by: a release that is touched before its image exists, or old images that go before the
// new one runs.
test("only its own release waits for a build, and the removal of old images for that", async () => {
  const { resources } = await recordingOf(inventory({ build: first }));
  const waitingFor = (label: string) =>
    [...ancestors(resources)]
      .flatMap(([resource, before]) => (before.has(label) ? resource : []))
      .sort();
  const removals = ["croft:builds:KeptImages builds-a", "croft:builds:KeptImages builds-c"];
  expect(waitingFor(`${helm} releases-toy`)).toEqual(expect.arrayContaining(removals));
  const waiting = waitingFor(`${kind.type} releases-toy`);
  expect(waiting).toContain("croft:releases:ReleaseObjects releases-toy");
  expect(waiting.filter((resource) => resource.includes("other"))).toEqual([]);
});

test("an edit changes the image and its release, and nothing on the hosts", async () => {
  const before = await recordingOf(inventory({ build: first }));
  const after = await recordingOf(inventory({ build: edited }));
  const { changed, ...rest } = difference(before.resources, after.resources);
  expect(rest).toEqual({ added: [], removed: [], edges: {} });
  expect(
    [...new Set(Object.keys(changed).map((resource) => resource.split(" ")[1]))].sort(),
  ).toEqual(["builds-a", "builds-c", "releases-toy"]);
  expect(before.lookUp(helm, "releases-toy").inputs["values"]).toMatchObject({
    pods: { toy: { programs: { toy: { image: `builds.croft.internal/toy/toy:${tag}` } } } },
  });
});

test("a pinned build needs no context", async () => {
  const pin = "src-0123456789ab";
  const { builders } = await imageOf(inventory({ build: { context: "/croft-none", pin } }));
  expect(builders["a"]!.tags).toEqual({ toy: pin });
});

test("the lock file and the lab's mirror get no built image", () =>
  expect(versionsOf(siteOf(inventory({ build: first }))).images).toEqual([
    { repository: "docker.io/library/mariadb", tag: "11.8" },
  ]));

test("outdated and update skip built images, and say so if one is named", () => {
  const programs = { app: { build: "../toy" }, db: { image: "mariadb:11.8" } };
  const mixed = siteOf(inventory({ programs }));
  expect(partsOf(mixed.releases[0]!).map(({ name }) => name)).toEqual(["toy/db"]);
  expect(partsNamed(mixed, ["toy"])).toHaveLength(1);
  expect(() => partsNamed(mixed, ["toy/app"])).toThrow("toy/app is built from ../toy");
  expect(() => partsNamed(siteOf(inventory(programs.app)), ["toy"])).toThrow("toy is built from");
});

test("an edit is an upgrade, whose backup waits for the build", async () => {
  const backups = { to: "d:/srv/backups", folders: ["/etc"], releases: { toy: {} } };
  const volumes = { "/data": { size: "1Gi", local: true } };
  const recording = await recordingOf(inventory({ build: first, host: "a", volumes }, { backups }));
  const objects = recording.lookUp("croft:releases:ReleaseObjects", "releases-toy");
  expect(objects.inputs["versions"]).toEqual({ toy: `builds.croft.internal/toy/toy:${tag}` });
  expect(objects.dependsOn).toContain(`${kind.type} releases-toy`);
  expect(recording.lookUp("croft:builds:KeptImages", "builds-a").dependsOn).toContain(
    "croft:releases:ReleaseCheck releases-toy",
  );
});

test("a command learns which builder lacks an image", async () => {
  const site = siteOf(inventory({ build: first }));
  const image = `builds.croft.internal/toy/toy:${tag}`;
  const probe = ({ host }: { host: string }) =>
    Promise.resolve({ code: 0, stdout: host === "a" ? `${tag}\n` : "", stderr: "", facts: {} });
  expect(await missingBuilds({ probe }, site, everyArtifact(site), "toy", { toy: image })).toEqual([
    `c does not have ${image}`,
  ]);
});

test("the faults of all contexts are reported at once, before anything is registered", () => {
  const programs = { web: { build: "/croft-none" }, job: { build: folderWith({}) } };
  return expect(recordingOf(inventory({ programs }))).rejects.toThrow(
    /releases.toy.programs.job.build: \S+ has no Dockerfile.*\n {2}releases.toy.programs.web.build: \/croft-none does not exist/,
  );
});

describe("the preview", () => {
  const noHosts = { probe: () => Promise.reject(new Error("no host is asked")) };

  // Broken by: a release that moves to an image that nobody has built.
  test("refuses an edit while its builder is offline, and nothing else", async () => {
    const live = await imageOf(inventory({ build: first }));
    const refusals = async (build: string) =>
      kind.refuse!(noHosts, await imageOf(inventory({ build }, {}, ", state: offline")), live);
    expect(await refusals(first)).toEqual([]);
    expect(await refusals(edited)).toEqual([
      expect.stringMatching(/^its builder a is declared offline or stopped\. Bring it back/),
    ]);
  });

  test("warns that another builder lacks the earlier images", async () => {
    const live = await imageOf(inventory({ build: first }));
    const moved = await imageOf(inventory({ build: first }, { builds: { hosts: ["b"] } }));
    expect(await kind.warn!(noHosts, live, live)).toEqual([]);
    expect(await kind.warn!(noHosts, moved, live)).toEqual([
      expect.stringMatching(/^b builds from now on.*`builds: \{ hosts: \[a\] \}`$/),
    ]);
  });
});

test("a mirror serves the base images of Docker Hub and of every registry that is named", () => {
  const text = "FROM node:22\nCOPY --from=ghcr.io/a/b:1 /app/x.y/z /\nFROM nas.lan:5000/c";
  expect(renderRegistries("", text)).toBe("");
  expect(renderRegistries("http://nas.lan:5000/", text)).toBe(`[registry."nas.lan:5000"]
http = true
[registry."docker.io"]
mirrors = ["nas.lan:5000"]
[registry."ghcr.io"]
mirrors = ["nas.lan:5000"]
`);
});

test.each([
  ["# syntax=docker/dockerfile:1\n", true],
  ["\uFEFF# escape=`\r\n#SYNTAX = docker.io/docker/dockerfile:1.7-labs\r\n", true],
  ["# syntax=docker/dockerfile\n", true],
  ["# syntax=docker/dockerfile-upstream:master\n", false],
  ["# syntax=example.org/own\nFROM a\n# syntax=docker/dockerfile:1\n", false],
])("the built-in frontend replaces the one of %j: %s", (dockerfile, isReplaced) =>
  expect(buildOptions(buildOf("."), dockerfile)).toEqual(
    isReplaced ? ["--opt", "cmdline=dockerfile.v0"] : [],
  ),
);

test("an argument can ask for the image of Docker's frontend", () => {
  const build = buildOf({ context: ".", args: { BUILDKIT_SYNTAX: "docker/dockerfile:1" } });
  expect(buildOptions(build, "# syntax=docker/dockerfile:1\n")).toEqual([
    "--opt",
    "build-arg:BUILDKIT_SYNTAX=docker/dockerfile:1",
  ]);
});

// The names are those of the stage `releaser` in BuildKit's Dockerfile.
test("each builder downloads BuildKit for its architecture before it builds", async () => {
  const recording = await recordingOf(inventory({ build: first }));
  for (const [host, architecture] of Object.entries({ a: "amd64", c: "arm64" })) {
    const url: unknown = expect.stringContaining(`/buildkit-v0.34.2.linux-${architecture}.tar.gz`);
    expect(recording.lookUp("croft:host:Artifact", `builds-${host}`).inputs).toMatchObject({
      downloads: [{ url }],
    });
    expect(recording.lookUp(kind.type, "releases-toy").dependsOn).toContain(
      `croft:host:Artifact builds-${host}`,
    );
  }
});

test.each([
  [{ image: "a:1" }, []],
  [{ build: first }, ["amd64", "arm64"]],
  [{ programs: { app: { build: { context: first } } } }, ["amd64", "arm64"]],
])("BuildKit is locked, and missed in the lock file, only with builds: %#", (toy, wanted) => {
  const rows = wantedRows([statedIn(inventory(toy))]).filter(({ name }) => name === "buildkit");
  expect(rows.map(({ architecture }) => architecture)).toEqual(wanted);
  const site = siteOf(inventory(toy));
  const faults = buildsArtifactFaults(site, { ...everyArtifact(site), lock: [] });
  expect(faults.map(({ path }) => path)).toEqual(
    wanted.map((architecture) => `artifacts.buildkit/0.34.2/${architecture}`),
  );
});

test("a scheduled job runs the image that is built for it", async () => {
  const recording = await recordingOf(inventory({ build: first, schedule: "@daily" }));
  expect(recording.lookUp(kind.type, "releases-toy").inputs).toMatchObject({
    builders: { a: { tags } },
  });
  const values = JSON.stringify(recording.lookUp(helm, "releases-toy").inputs["values"]);
  expect(values).toContain('"schedule":"@daily"');
  expect(values).toMatch(new RegExp(`"image":"builds\\.croft\\.internal/[^"]+:${tag}"`));
});
