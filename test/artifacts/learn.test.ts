import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { type ArtifactRow, catalogue } from "../../artifacts/catalogue";
import { learn } from "../../artifacts/learn";
import { type Fetch, Registries, splitReference, tokenUrl } from "../../artifacts/registry";
import {
  isUsedBy,
  neededRows,
  statedByStacks,
  statedIn,
  versionsOf,
  wantedRows,
} from "../../artifacts/stated";
import { clusterImagesOf, ownEtcdOf } from "../../artifacts/versions";

const hash = (digit: string) => digit.repeat(64);
const row = (name: string, version = "1"): ArtifactRow => ({
  name,
  version,
  architecture: "arm64",
  kind: "binary",
  source: `https://up.example/${name}`,
});

describe("learning hashes", () => {
  test("a locked hash is not requested again; a row that fails is reported and the others are kept", async () => {
    const asked: string[] = [];
    const known = { ...row("old"), sha256: hash("a"), source: "as it was" };
    const { rows, missed } = await learn(
      [known],
      async ({ name }) => {
        asked.push(name);
        if (name === "gone") throw new Error("HTTP 404");
        return hash("b");
      },
      [row("old"), row("gone"), row("new")],
    );
    expect(asked).toEqual(["gone", "new"]);
    expect(rows.map((r) => [r.name, r.sha256, r.source])).toEqual([
      ["old", hash("a"), "as it was"],
      ["new", hash("b"), "https://up.example/new"],
    ]);
    expect(missed).toEqual(["gone/1/arm64: HTTP 404"]);
  });
  test("a new version is looked up, and the row of the old one is dropped", async () => {
    const known = { ...row("tool", "1"), sha256: hash("a") };
    const { rows } = await learn([known], async () => hash("b"), [row("tool", "2")]);
    expect(rows.map((r) => [r.version, r.sha256])).toEqual([["2", hash("b")]]);
  });
});

// Broken by: learning only the pinned versions, so that hashes of other Kubernetes versions could
// never be locked.
test("what the stacks' inventories state is wanted besides the pinned versions, each row once", () => {
  const project = mkdtempSync(join(tmpdir(), "croft-stated-"));
  const write = (name: string, text: string) => writeFileSync(join(project, name), text);
  mkdirSync(join(project, "stacks"));
  write("Pulumi.yaml", "name: croft\n");
  write("Pulumi.home.yaml", "encryptionsalt: v1\n");
  write("stacks/home.yaml", "site: home\nkubernetes: { version: v1.36.9, containerd: 2.3.8 }\n");
  write("Pulumi.away.yaml", "config: { croft:inventory: elsewhere.yaml }\n");
  write("elsewhere.yaml", "storage: { version: 18.2.9 }\nkubernetes:\n");
  write("Pulumi.gone.yaml", "config: {}\n");
  write("stacks/unused.yaml", "kubernetes: { version: v1.1.1 }\n");
  const rows = wantedRows(statedByStacks(project));
  const of = (name: string) => [
    ...new Set(rows.filter((row) => row.name === name).map(({ version }) => version)),
  ];
  const found = (names: string[]) => Object.fromEntries(names.map((name) => [name, of(name)]));
  expect(found(["kubelet", "containerd", "cephadm", "pause"])).toEqual({
    kubelet: ["1.36.8", "1.36.9"],
    containerd: ["2.2.0", "2.3.8"],
    cephadm: ["20.2.6", "18.2.9"],
    pause: ["3.10.2"],
  });
  // Broken by: asking upstream for Croft's own example application, which always fails.
  expect(wantedRows([])).toEqual(
    catalogue().filter(({ name }) => name !== "visits" && name !== "buildkit"),
  );
  expect(rows.length).toBeLessThan(3 * catalogue().length);
});

test("a site without storage uses neither Ceph's image nor cephadm", () => {
  const unused = (inventory: object) =>
    catalogue().filter((row) => row.name.startsWith("ceph") && !isUsedBy(statedIn(inventory), row));
  expect(new Set(unused({}).map(({ name }) => name))).toEqual(new Set(["ceph", "cephadm"]));
  expect(unused({ storage: { version: "20.2.4" } })).toEqual([]);
});

// Broken by: looking only at a row's name, so that a mirror without arm64 or without the default
// version fails `lock`.
test("a site needs only the versions that it states, for the architectures of its hosts", () => {
  const containerdOf = (hosts: object) =>
    neededRows({
      classes: { pc: { architecture: "amd64" } },
      hosts,
      kubernetes: { version: "v1.36.8", containerd: "2.3.9" },
    })
      .filter(({ name }) => name === "containerd")
      .map(({ version, architecture }) => `${version} ${architecture}`);
  const nuc = { class: "pc" };
  expect(containerdOf({ nuc })).toEqual(["2.3.9 amd64"]);
  expect(containerdOf({ nuc, pi: { class: "pc", architecture: "arm64" } })).toEqual([
    "2.3.9 amd64",
    "2.3.9 arm64",
  ]);
});

test("a fault in a stack's YAML is reported with the inventory's path", () => {
  const project = mkdtempSync(join(tmpdir(), "croft-stated-"));
  writeFileSync(join(project, "Pulumi.home.yaml"), "config: { croft:inventory: home.yaml }\n");
  writeFileSync(join(project, "home.yaml"), "hosts: a: b\n");
  expect(() => statedByStacks(project)).toThrow("home.yaml:1:8: a second `name: value` begins");
});

// Broken by: one set of tags for all versions of Kubernetes. kubeadm's images would then be pulled
// without a locked digest.
test("etcd, CoreDNS and pause have the tags that kubeadm of the stated minor version names", () => {
  const kubernetes = {
    version: "v1.35.3",
    parallelReleases: 2,
    containerd: "2.3.8",
    podNetwork: "",
    serviceNetwork: "",
    kubeletConfig: {},
    corefile: "",
  };
  expect(versionsOf({ kubernetes })).toMatchObject({
    kubernetes: "1.35.3",
    etcdImage: "3.6.6-0",
    corednsImage: "1.13.1",
    pauseImage: "3.10.1",
  });
});

// Broken by: changing etcd on sites that run an earlier patch release.
test.each([
  ["v1.36.7", "3.6.8-0", undefined],
  ["v1.36.8", "3.6.16-0", "3.6.16-0"],
  ["v1.36.10", "3.6.16-0", "3.6.16-0"],
  ["v1.37.0", "3.7.0-0", undefined],
])(
  "with Kubernetes %s comes etcd %s, and kubeadm is configured with %s",
  (version, image, configured) =>
    expect([clusterImagesOf(version)?.etcdImage, ownEtcdOf(version)]).toEqual([image, configured]),
);

describe("image digests from a registry", () => {
  const registryDigest = (reference: string, send: Fetch) =>
    new Registries(undefined, send).digest(reference);
  const challenge =
    'Bearer realm="https://auth.example/token",service="reg",scope="repository:a/b:pull"';
  const registry =
    (seen: string[], answer: Record<string, string>): Fetch =>
    async (url, init) => {
      const headers = new Headers(init?.headers);
      seen.push(`${init?.method ?? "GET"} ${url} ${headers.get("authorization") ?? "-"}`);
      if (url.startsWith("https://auth.example")) return Response.json({ token: "t0k" });
      if (headers.get("authorization") === "Bearer t0k")
        return new Response(null, { headers: answer });
      return new Response(null, { status: 401, headers: { "www-authenticate": challenge } });
    };

  test("are requested with the token that the registry asks for", async () => {
    const seen: string[] = [];
    const answer = { "docker-content-digest": `sha256:${hash("c")}` };
    expect(await registryDigest("reg.example/a/b:v1", registry(seen, answer))).toBe(hash("c"));
    const url = "https://reg.example/v2/a/b/manifests/v1";
    expect(seen).toEqual([
      `HEAD ${url} -`,
      "GET https://auth.example/token?service=reg&scope=repository%3Aa%2Fb%3Apull -",
      `HEAD ${url} Bearer t0k`,
    ]);
  });
  test("a missing digest is an error that names the image", async () =>
    expect(registryDigest("reg.example/a/b:v1", registry([], {}))).rejects.toThrow(
      "the registry names no digest for reg.example/a/b:v1",
    ));
  test.each([
    [
      401,
      'does not exist, or is private; check its name, or add `registries: { "reg.example": { username: NAME } }` to the inventory',
    ],
    [404, "does not exist; check its name and version"],
  ])("HTTP %d is explained", (status, reason) =>
    expect(
      registryDigest("reg.example/a/b:v1", async () => new Response(null, { status })),
    ).rejects.toThrow(`reg.example/a/b:v1 ${reason}`),
  );
  test("a password is not sent to a token server without TLS", async () => {
    const headers = { "www-authenticate": 'Bearer realm="http://auth.example/token"' };
    const asked: string[] = [];
    const registries = new Registries(
      async () => ({ username: "me", password: "secret" }),
      async (url) => (asked.push(url), new Response(null, { status: 401, headers })),
    );
    await expect(registries.digest("reg.example/a/b:v1")).rejects.toThrow(
      "auth.example asks for the password of reg.example without TLS; serve it over HTTPS",
    );
    expect(asked).toEqual(["https://reg.example/v2/a/b/manifests/v1"]);
  });
  test("a Basic challenge has no token URL", () =>
    expect(tokenUrl('Basic realm="https://auth.example"')).toBeUndefined());
  test("a reference is split into host, repository and tag", () =>
    expect(splitReference("reg.example:5000/a/b:v1")).toEqual({
      host: "reg.example:5000",
      repository: "a/b",
      tag: "v1",
    }));
  test.each(["a/b", "reg.example/a/b", "reg.example/a:"])('"%s" is not a reference', (text) =>
    expect(() => splitReference(text)).toThrow("is not an image reference"),
  );
});
