/**
 * Against Debian's docker-registry, and simulations of a Helm repository and GitHub's API. Not
 * proved here: TLS, and the public registries themselves.
 */
import { execFile } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import { stringify } from "yaml";
import { Registries } from "#artifacts/registry";
import { projectRoot } from "#lab/paths";
import { freePorts } from "../../support/free-ports";
import { has } from "../../support/prerequisites";
import { login, PrivateRegistry } from "../../support/private-registry";
import { imageRow, serve, VersionsProject } from "../../support/versions-project";

describe.runIf(has("registry"))("with a registry", () => {
  let registry: PrivateRegistry;
  let at: string;
  const digests: Record<string, string> = {};
  const old = "1".repeat(64);
  beforeAll(async () => {
    registry = await PrivateRegistry.start();
    at = `${registry.host}/public`;
    const tags = {
      wordpress: "6.8.1 6.8.2 6.8.3 6.9.0 7.0.0-rc1-fpm latest",
      postgres: "17.5 17.7 18.1",
    };
    for (const [name, list] of Object.entries(tags))
      for (const tag of list.split(" "))
        digests[`${name}:${tag}`] = await registry.pushImage(`public/${name}`, tag, {
          architecture: "amd64",
          config: { Labels: { tag } },
        });
    for (const version of ["1.2.3", "1.3.0_build.7", "2.0.0"])
      await registry.pushChart("public/chat", version, Buffer.from(version));
  });
  afterAll(() => registry.stop());

  test("it lists newer tags and OCI charts, and changes nothing", async () => {
    const project = new VersionsProject(`
  wiki:
    programs:
      app: { image: "${at}/wordpress:6.8.1" }
      db: { image: "${at}/postgres:17.5" }
  chat: { chart: "oci://${at}/chat", version: 1.2.3 }
  blog: { image: "${at}/wordpress:6.9.0" }
`);
    const { files } = project;
    expect(await project.outdated("wiki", "chat", "blog")).toEqual({
      ok: true,
      lines: [
        "wiki/app  wordpress  6.8.1  -> 6.8.3, 6.9.0",
        "wiki/db   postgres   17.5   -> 17.7; 18.1 needs a dump and restore",
        "chat      chat       1.2.3  -> 1.3.0+build.7; 2.0.0 is a major upgrade",
      ],
    });
    expect(project.files).toEqual(files);
  });

  test("it notices a moved tag, whether its digest is locked or in the inventory", async () => {
    const project = new VersionsProject(
      `
  locked: { image: "${at}/wordpress:latest" }
  written: { image: "${at}/postgres:17.7@sha256:${old}" }
  same: { image: "${at}/wordpress:6.9.0" }
  mirrored: { image: "${at}/postgres:18.1" }
`,
      [
        imageRow(`${at}/wordpress`, "latest", old),
        imageRow(`${at}/wordpress`, "6.9.0", digests["wordpress:6.9.0"]!),
        { ...imageRow(`${at}/postgres`, "18.1", old), source: "built from source" },
      ],
    );
    expect((await project.outdated("locked", "written")).lines).toEqual([
      "locked   wordpress  latest  -> a new image with this tag",
      "written  postgres   17.7    -> a new image with this tag; 18.1 needs a dump and restore",
    ]);
    expect(await project.outdated("same", "mirrored")).toEqual({
      ok: true,
      lines: ["No newer versions were found."],
    });
  });

  test("the tags of a private repository are listed with its login", async () => {
    await registry.pushImage("own/tool", "1.1", { architecture: "amd64" });
    const registries = new Registries(async () => login);
    expect(await registries.tags(`${registry.host}/own/tool`)).toEqual(["1.1"]);
  });

  /**
   * Version 2.8 sends all tags at once. This passes everything on to it, and cuts its list into
   * pages of two.
   */
  const pager = (refusedPage?: string) =>
    serve(({ url, headers: { authorization = "" } }, response) => {
      const { pathname, searchParams } = new URL(url!, "http://pager.invalid");
      const last = searchParams.get("last") ?? "";
      if (last === refusedPage)
        return void response.writeHead(429, { "retry-after": "3600" }).end();
      void fetch(`http://${registry.host}${pathname}`, { headers: { authorization } }).then(
        async (answer) => {
          const challenge = { "www-authenticate": answer.headers.get("www-authenticate") ?? "" };
          if (!answer.ok || pathname === "/")
            return response.writeHead(answer.status, challenge).end();
          const { tags } = (await answer.json()) as { tags: string[] };
          const rest = tags.sort().filter((tag) => tag > last);
          if (rest.length > 2)
            response.setHeader("link", `<${pathname}?n=2&last=${rest[1]}>; rel="next"`);
          return response.end(JSON.stringify({ tags: rest.slice(0, 2) }));
        },
      );
    });

  test("it follows the pages of a tag list, with the registry's token", async () => {
    const project = new VersionsProject(
      `\n  blog: { image: "${await pager()}/public/wordpress:6.8.1" }\n`,
    );
    expect((await project.outdated("blog")).lines).toEqual([
      "blog  wordpress  6.8.1  -> 6.8.3, 6.9.0",
    ]);
  });

  // Broken by: reporting the first page's 6.8.2 as the newest version.
  test("registries that are down, limited or private do not hide the other results", async () => {
    const down = `127.0.0.1:${(await freePorts(1))[0]}`;
    const limited = await pager("6.8.2");
    const broken = await serve((_request, response) => response.writeHead(503).end());
    const project = new VersionsProject(`
  a: { image: "${down}/one:1.0" }
  b: { image: "${down}/two:1.0" }
  c: { image: "${limited}/public/wordpress:6.8.1" }
  d: { image: "${broken}/app:1.0" }
  e: { image: "${registry.host}/own/app:1.0" }
  f: { image: "${at}/wordpres:1.0" }
  g: { image: "${at}/wordpress:6.8.3" }
`);
    expect(await project.outdated(..."abcdefg")).toEqual({
      ok: false,
      lines: [
        "g  wordpress  6.8.3  -> 6.9.0",
        `Could not check a, b: ${down} cannot be reached: fetch failed: connect ECONNREFUSED ${down}`,
        `Could not check c: ${limited} limits the rate of requests; try again later`,
        `Could not check d: fetching ${broken}/app: HTTP 503`,
        `Could not check e: ${registry.host}/own/app does not exist, or is private; check its name, or add \`registries: { "${registry.host}": { username: NAME } }\` to the inventory`,
        `Could not check f: ${at}/wordpres does not exist; check its name and version`,
      ],
    });
  });

  test("the binary prints only JSON for --json, also if a locked tag is gone", async () => {
    const project = new VersionsProject(
      `
  db: { image: "${at}/postgres:17.4" }
  blog: { image: "${at}/wordpress:latest" }
`,
      [imageRow(`${at}/postgres`, "17.4", old), imageRow(`${at}/wordpress`, "latest", old)],
    );
    const line = ["outdated", "db", "blog", "--stack", "home", "--json"];
    const [code, stdout, stderr] = await new Promise<[unknown, string, string]>((resolve) =>
      execFile(
        process.execPath,
        [join(projectRoot(), "dist/program/croft.js"), ...line],
        { cwd: join(project.folder, "stacks"), env: {} },
        (error, ...output) => resolve([error?.code, ...output]),
      ),
    );
    expect([code, stderr]).toEqual([1, ""]);
    expect(JSON.parse(stdout)).toEqual({
      versions: [
        {
          name: "db",
          kind: "image",
          source: `${at}/postgres`,
          current: "17.4",
          newer: [{ version: "17.7" }, { version: "18.1", caveat: "dump-and-restore" }],
          error: `${at}/postgres:17.4 does not exist; check its name and version`,
        },
        {
          name: "blog",
          kind: "image",
          source: `${at}/wordpress`,
          current: "latest",
          newer: [],
          movedTo: `sha256:${digests["wordpress:latest"]}`,
        },
      ],
      ownCharts: [],
    });
  });
});

/** @see helm.sh, "The Chart Repository Guide", section "The index file" */
test("a chart repository is read from its index, also without a lock file", async () => {
  const versions = ["1.10.0", "1.11.0-rc.1", "1.2.3", "1.12.0+/../x"];
  const entries = { wiki: versions.map((version) => ({ version, urls: [] })) };
  const host = await serve(({ url }, response) =>
    response.end(
      url === "/stable/index.yaml" ? stringify({ apiVersion: "v1", entries }) : "a: b: c",
    ),
  );
  const project = new VersionsProject(`
  wiki: { chart: "http://${host}/stable/wiki", version: 1.2.3 }
  typo: { chart: "http://${host}/stable/wikki", version: 1.2.3 }
  page: { chart: "http://${host}/wiki", version: 1.2.3 }
`);
  rmSync(join(project.folder, "artifacts/lock.yaml"));
  expect((await project.outdated("wiki", "typo", "page")).lines).toEqual([
    "wiki  wiki  1.2.3  -> 1.10.0",
    `Could not check typo: http://${host}/stable/index.yaml lists no wikki; check the chart's URL`,
    `Could not check page: http://${host}/index.yaml is not YAML; check the chart's URL`,
  ]);
});

describe("the platform", () => {
  afterEach(() => void vi.unstubAllGlobals());

  const github = "https://api.github.com/repos/containerd/containerd/releases?per_page=100";
  /** No request leaves the process. */
  function simulate(releases: Response): void {
    const answers: Record<string, Response> = {
      [github]: releases,
      "https://registry.k8s.io/v2/kube-apiserver/tags/list?n=1000": Response.json({
        tags: ["sha256-0a1b.sig", "v1.36.2", "v1.36.8", "v1.37.3", "v1.38.0-beta.0", "v1.99.0"],
      }),
      "https://quay.io/v2/ceph/ceph/tags/list?n=1000": Response.json(
        { tags: ["v19", "v19.2", "v19.2.4", "v19.2.5-20260101"] },
        { headers: { link: '</v2/ceph/ceph/tags/list?n=100&last=v19.2.5-20260101>; rel="next"' } },
      ),
      "https://quay.io/v2/ceph/ceph/tags/list?n=100&last=v19.2.5-20260101": Response.json({
        tags: ["v20.2.4", "v21.1.0"],
      }),
    };
    vi.stubGlobal(
      "fetch",
      async (url: string) => answers[url] ?? new Response("", { status: 404 }),
    );
  }
  const release = (tag_name: string, prerelease = false) => ({ tag_name, prerelease });
  const visits = "\n  visits: { chart: charts/visits }\n";

  test("Kubernetes, containerd and Ceph are listed by their fields", async () => {
    simulate(
      Response.json([
        release("v2.4.0", true),
        ...["api/v2.9.0", "v2.3.8", "v2.2.6"].map((tag) => release(tag)),
      ]),
    );
    expect(await new VersionsProject(visits).outdated()).toEqual({
      ok: true,
      lines: [
        "kubernetes.containerd    2.2.0    -> 2.2.6, 2.3.8",
        "kubernetes.version       v1.36.2  -> v1.36.8, v1.37.3; v1.99.0 needs a newer Croft",
        "storage.version          19.2.3   -> 19.2.4; 20.2.4 is a major upgrade",
        "Not checked, since their charts are in the project: visits",
      ],
    });
  });

  test("GitHub's rate limit is no refused login", async () => {
    simulate(new Response("{}", { status: 403, headers: { "x-ratelimit-remaining": "0" } }));
    const { ok, lines } = await new VersionsProject(visits).outdated();
    expect([ok, lines.length, lines.at(-1)]).toEqual([
      false,
      4,
      "Could not check kubernetes.containerd: api.github.com limits the rate of requests; try again later",
    ]);
  });
});
