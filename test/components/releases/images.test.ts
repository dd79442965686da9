/** What the preview makes of the lock file's facts about images, and of private registries. */
import { describe, expect, test } from "vitest";
import { imageFaults, imageWarnings } from "#components/releases/containers/images";
import { secretValueFaults } from "#components/releases/secrets/validate";
import type { Host, Site } from "#inventory/site";
import { everyArtifact } from "../../support/artifacts";
import { has } from "../../support/prerequisites";
import { recordingOf, siteOf, stackDocument } from "../../support/stacks";
import { pod, renderedChart } from "../support/rendered-chart";

const pi = { architecture: "arm64" } as const;

/** The lab's site, whose workers are node1 to node3, with these changes to hosts. */
function siteWith(wiki: object, hosts: Record<string, Partial<Host>> = {}, more = {}): Site {
  const site = siteOf({ ...stackDocument("lab"), releases: { wiki }, ...more });
  return { ...site, hosts: site.hosts.map((host) => ({ ...host, ...hosts[host.name] })) };
}

/**
 * A lock file that has read the images. The tags `amd64` and `arm64` have only that architecture.
 */
function read(site: Site, volumes: readonly string[] = []) {
  const sources = everyArtifact(site);
  const lock = sources.lock
    .filter(({ version, architecture }) => !version.endsWith("64") || version === architecture)
    .map((row) => ({ ...row, volumes }));
  return { ...sources, lock };
}

const cannot = "so the pod cannot run on";
test.each<[string, object, Record<string, Partial<Host>>, string]>([
  [
    "no worker has the architecture",
    { image: "a:amd64" },
    { node1: pi, node2: pi, node3: pi },
    `docker.io/library/a:amd64 is built only for amd64, ${cannot} node1 (arm64) or node2 (arm64) or node3 (arm64); choose an image or a tag that is built for arm64`,
  ],
  [
    "its host lacks it",
    { image: "a:amd64", host: "node1" },
    { node1: pi },
    `docker.io/library/a:amd64 is built only for amd64, ${cannot} node1 (arm64); write \`host: node2\` for wiki`,
  ],
  [
    "only a tainted worker has it",
    { image: "a:arm64" },
    { node3: { ...pi, taints: ["slow=yes:NoSchedule"] } },
    `docker.io/library/a:arm64 is built only for arm64, ${cannot} node1 (amd64) or node2 (amd64); write \`host: node3\` for wiki`,
  ],
  [
    "the images of one pod have none in common",
    { programs: { a: { image: "a:amd64" }, b: { image: "b:arm64", network: "a" } } },
    { node3: pi },
    `docker.io/library/a:amd64 is built only for amd64, and docker.io/library/b:arm64 is built only for arm64, ${cannot} node1 (amd64) or node2 (amd64) or node3 (arm64); choose an image or a tag that is built for amd64`,
  ],
])("an image is refused if %s", (_, wiki, hosts, reason) => {
  const site = siteWith(wiki, hosts);
  expect(imageFaults(site, read(site))).toEqual([{ path: "releases.wiki", reason }]);
  expect(imageFaults(site, everyArtifact(site)), "with an older lock file").toEqual([]);
});

describe("a VOLUME", () => {
  const warningsOf = (fields: object) => {
    const site = siteWith({ image: "postgres:18", ...fields });
    return imageWarnings(site, read(site, ["/var/lib/postgresql"]));
  };
  test("without a volume is named, with what to write", () =>
    expect(warningsOf({})).toEqual([
      "releases.wiki: docker.io/library/postgres:18 declares the VOLUME /var/lib/postgresql, and wiki has no volume at that " +
        "path, so what it writes there is lost with its pod. Add `/var/lib/postgresql: 1Gi` to its `volumes`, or to its `tmpfs` " +
        "for a cache. If this is intended, add `allow: [writes-outside-volumes]` to releases.wiki.",
    ]));
  test.each(["/var/lib", "/var/lib/postgresql/data"])("is not covered by a volume at %s", (path) =>
    expect(warningsOf({ volumes: { [path]: "1Gi" } })).toEqual([
      expect.stringContaining(`The volume at ${path} does not cover it`),
    ]),
  );
  test.each([
    { volumes: { "/var/lib/postgresql": "1Gi" } },
    { tmpfs: { "/var/lib/postgresql": "1Gi" } },
    { allow: ["writes-outside-volumes"] },
  ])("is not named with %j", (fields) => expect(warningsOf(fields)).toEqual([]));
});

const registries = { "ghcr.io": { username: "me" }, "nas:5000": { username: "you" } };

test("a registry without its password is refused with the command that sets it", () =>
  expect(
    secretValueFaults(siteWith({ image: "a:1" }, {}, { registries }), new Map()).map(
      ({ reason }) => reason,
    ),
  ).toEqual(
    ["ghcr.io", "nas_5000"].map(
      (key) =>
        `has no password in the stack's configuration; run "npx croft secret set registryPassword.${key}"`,
    ),
  ));

test("only releases that need a login get it, as a Pulumi secret", async () => {
  const releases = {
    open: { image: "a:1" },
    own: { image: "nas:5000/a:1" },
    plain: { chart: "charts/visits" },
    wiki: { chart: "charts/visits", values: { imagePullSecrets: [{ name: "wiki-registries" }] } },
  };
  const made = await recordingOf({ ...stackDocument("lab"), releases, registries });
  const logins = made.of("kubernetes:helm.sh/v3:Release").map(({ name, inputs, secrets }) => {
    const { pullSecret } = inputs["values"] as { pullSecret?: string };
    return [name, pullSecret, secrets.map((path) => /ghcr|nas/.exec(path)?.[0])];
  });
  expect(logins).toEqual([
    ["releases-open", undefined, []],
    ["releases-own", "own-registries", ["nas"]],
    ["releases-plain", undefined, []],
    ["releases-wiki", undefined, []],
    ["releases-wiki.secrets", "wiki-registries", ["ghcr", "nas"]],
  ]);
});

describe.runIf(has("helm"))("the chart", () => {
  const selector = "spec.template.spec.nodeSelector";
  test("keeps a pod to its image's architecture only on mixed workers", () => {
    const of = (image: string, hosts = {}) => {
      const site = siteWith({ image }, hosts);
      expect(imageFaults(site, read(site))).toEqual([]);
      return renderedChart(site, {}, read(site))["Deployment wiki"];
    };
    expect(of("a:amd64", { node1: pi })).toHaveProperty(selector, {
      "kubernetes.io/arch": "amd64",
    });
    expect(of("a:amd64")).not.toHaveProperty(selector);
    expect(of("a:both", { node1: pi })).not.toHaveProperty(selector);
  });

  test("gives the image pull secret to the pods with a private image", () => {
    const programs = { app: { image: "ghcr.io/me/app:1" }, db: { image: "mariadb:11.8" } };
    const logins = { "ghcr.io": { username: "me", password: 'a"b' } };
    const objects = renderedChart(siteWith({ programs }, {}, { registries }), {
      pullSecret: "wiki-registries",
      logins,
    });
    expect(objects["Secret wiki-registries"]).toMatchObject({
      type: "kubernetes.io/dockerconfigjson",
      data: { ".dockerconfigjson": btoa(`{"auths":{"ghcr.io":{"auth":"${btoa('me:a"b')}"}}}`) },
    });
    expect(objects["Deployment app"]).toMatchObject(
      pod({ imagePullSecrets: [{ name: "wiki-registries" }] }),
    );
    expect(objects["Deployment db"]).not.toHaveProperty("spec.template.spec.imagePullSecrets");
  });
});
