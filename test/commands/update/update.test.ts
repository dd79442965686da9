/**
 * Against Debian's docker-registry and a simulated Helm repository. No site runs the result;
 * `croft check` accepts it.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { sha256Of } from "#artifacts/charts";
import { freePorts } from "../../support/free-ports";
import { has } from "../../support/prerequisites";
import { PrivateRegistry } from "../../support/private-registry";
import { imageRow, serve, VersionsProject } from "../../support/versions-project";

const wrote = (files = "stacks/home.yaml and artifacts/lock.yaml") =>
  `Wrote ${files}. \`npx croft up --stack home\` applies the change.`;
const dumpGuide = "docs/guides/postgresql.md";

describe.runIf(has("registry"))("with a registry", () => {
  let registry: PrivateRegistry;
  let at: string;
  const digests: Record<string, string> = {};
  const old = "1".repeat(64);
  beforeAll(async () => {
    registry = await PrivateRegistry.start();
    at = `${registry.host}/public`;
    const tags = {
      app: "6.8.1 6.8.3 6.9.0 7.0.0 7.1.0 8.0.0 latest",
      postgres: "17.5 17.7 latest",
    };
    for (const [name, list] of Object.entries(tags))
      for (const tag of list.split(" "))
        digests[`${name}:${tag}`] = await registry.pushImage(`public/${name}`, tag, {
          architecture: "amd64",
          config: { Labels: { tag } },
        });
    const config = { Volumes: { "/var/lib/postgresql": {} } };
    await registry.pushImage("public/postgres", "18.1", { architecture: "amd64", config });
    await registry.pushImage("public/pi", "1.1", { architecture: "arm64" });
    for (const version of ["1.2.3", "1.3.0_build.7", "2.0.0"])
      await registry.pushChart("public/chat", version, Buffer.from(version));
  });
  afterAll(() => registry.stop());

  const row = (name: string, tag: string, sha256 = digests[`${name}:${tag}`]!) =>
    imageRow(`${at}/${name}`, tag, sha256);
  const wiki = (app: string, db: string) => `
  # Our wiki. It began with 6.8.1.
  wiki:
    programs:
      app:
        image:   ${at}/app:${app}   # see the release notes

      db: { image: '${at}/postgres:${db}' }
`;
  const wikiProject = () =>
    new VersionsProject(wiki("6.8.1", "17.5"), [row("app", "6.8.1"), row("postgres", "17.5")]);

  test("it stays within the major version, changes only the tags, and a second run does nothing", async () => {
    const project = wikiProject();
    expect(await project.update("wiki")).toEqual({
      ok: true,
      lines: [
        "wiki/app: app 6.8.1 -> 6.9.0",
        "  7.1.0 is a major upgrade: `npx croft update wiki/app --stack home --major`",
        "wiki/db: postgres 17.5 -> 17.7",
        "  18.1 needs a dump and restore: `npx croft update wiki/db --stack home --to 18.1`",
        wrote(),
      ],
    });
    expect(project.releases).toBe(wiki("6.9.0", "17.7"));
    expect(project.rows).toEqual([
      row("app", "6.8.1"),
      row("app", "6.9.0"),
      row("postgres", "17.5"),
      row("postgres", "17.7"),
    ]);
    expect(await project.check()).toMatchObject({ ok: true });
    const { files } = project;
    expect((await project.update("wiki")).lines.at(-1)).toBe("Nothing was changed.");
    expect(project.files).toEqual(files);
  });

  test("--major goes one major version on, but not for PostgreSQL", async () => {
    const project = wikiProject();
    await project.update("wiki", "--major");
    expect(project.releases).toBe(wiki("7.1.0", "17.7"));
  });

  /**
   * A project that runs the first of these tags.
   * @param tags each with the day of its build after a space, if it has one
   */
  async function projectWith(name: string, ...tags: string[]) {
    const parsed = tags.map((text) => text.split(" "));
    for (const [tag, day] of parsed)
      await registry.pushImage(`public/${name}`, tag!, [
        { architecture: "amd64", ...(day && { created: `${day}T12:00:00Z` }) },
      ]);
    return new VersionsProject(`\n  app: { image: "${at}/${name}:${parsed[0]![0]}" }\n`);
  }

  test("--major leaves out an old image with a high number, and --to takes it", async () => {
    const project = await projectWith(
      "torrent",
      "5.1.2 2025-07-06",
      "5.1.4",
      "14.3.9 2021-11-01",
      "20.04.1",
    );
    expect((await project.update("app", "--major")).lines).toEqual([
      "app: torrent 5.1.2 -> 5.1.4",
      "  14.3.9 was built on 2021-11-01, so it may be older than 5.1.2; to take it anyway: `npx croft update app --stack home --to 14.3.9`",
      wrote(),
    ]);
    await project.update("app", "--to", "14.3.9");
    expect(project.releases).toContain(":14.3.9");
  });

  test.each([
    ["maintained", "2022-03-01"],
    ["reproducible", "1970-01-01"],
  ])("--major takes a %s image, although it is dated before the present one", async (name, day) => {
    const project = await projectWith(name, "1.0 2022-06-01", `2.0 ${day}`);
    await project.update("app", "--major");
    expect(project.releases).toContain(":2.0");
  });

  test.each([
    ["mongo", ["7.0", "8.0", "8.3"], "setFeatureCompatibilityVersion"],
    ["meilisearch", ["v1.13.3", "v1.53.1"], "migrates them"],
  ])("%s is upgraded only with --major, and with a warning", async (name, tags, warning) => {
    const project = await projectWith(name, ...tags);
    expect((await project.update("app")).lines.at(-1)).toBe("Nothing was changed.");
    expect((await project.update("app", "--major")).lines.slice(0, 2)).toEqual([
      `app: ${name} ${tags[0]} -> ${tags[1]}`,
      expect.stringContaining(warning),
    ]);
  });

  test("MongoDB 7 does not become 8, which may be 8.3", async () => {
    const project = await projectWith("mongodb", "7", "8");
    expect((await project.update("app", "--major")).lines).toEqual([
      "app: mongodb 7 stays",
      "  a tag as short as 7 can skip versions that its data need; choose a full version: `npx croft update app --stack home --to VERSION`",
      "Nothing was changed.",
    ]);
  });

  test("a tag that cannot be compared is not called up to date", async () => {
    const project = await projectWith("zoo", "1.2-otter", "1.3-panda");
    expect(await project.outdated("app")).toEqual({
      ok: true,
      lines: [
        "Cannot compare app, since no other version has a tag like 1.2-otter; look for newer ones in its release notes",
      ],
    });
    expect((await project.update("app")).lines[1]).toContain("cannot compare 1.2-otter");
  });

  test("--to takes any tag, and warns of what it does to the data", async () => {
    const project = wikiProject();
    expect((await project.update("wiki/db", "--to", "18.1")).lines).toEqual([
      "wiki/db: postgres 17.5 -> 18.1",
      `  warning: another major version of PostgreSQL cannot open the present data; before \`npx croft up\`, see ${dumpGuide}`,
      expect.stringContaining("18.1 declares the VOLUME /var/lib/postgresql, and db has no volume"),
      wrote(),
    ]);
    await project.update("wiki/app", "--to", "8.0.0");
    expect((await project.update("wiki/app", "--to", "6.8.3")).lines[1]).toBe(
      "  warning: this is a downgrade, and 6.8.3 may not read what 8.0.0 has written",
    );
    expect(project.releases).toBe(wiki("6.8.3", "18.1"));
  });

  test("a tag without a version moves only if told to, since its new image may be a major upgrade", async () => {
    const releases = `
  app: { image: "${at}/app:latest" }
  db: { image: "${at}/postgres:latest" }
`;
    const rows = [row("app", "latest", old), row("postgres", "latest", old)];
    const project = new VersionsProject(releases, rows);
    expect((await project.update("app", "db")).lines).toEqual([
      "app: app latest stays",
      "  latest has a new image, which may be a major upgrade: `npx croft update app --stack home --major`",
      "db: postgres latest stays",
      "  latest has a new image, which may need a dump and restore: `npx croft update db --stack home --to latest`",
      "Nothing was changed.",
    ]);
    expect((await project.update("app", "db", "--major")).lines.at(-1)).toBe(
      wrote("artifacts/lock.yaml"),
    );
    expect(project.rows).toEqual([row("app", "latest"), rows[1]]);
    await project.update("db", "--to", "latest");
    expect(project.rows).toEqual([row("app", "latest"), row("postgres", "latest")]);
    expect(project.releases).toBe(releases);
  });

  // Broken by: replacing the shared row, which would upgrade the other database unasked.
  test.each(["release", "stack"])("a moved tag stays as it is for another %s", async (user) => {
    const other = `  other: { image: "${at}/postgres:17.7" }\n`;
    const releases = (tag: string) =>
      `\n  db: { image: "${at}/postgres:${tag}" }\n${user === "release" ? other : ""}`;
    const project = new VersionsProject(releases("17.7"), [row("postgres", "17.7", old)]);
    if (user === "stack") {
      project.write("Pulumi.cabin.yaml", "");
      project.write("stacks/cabin.yaml", `releases:\n${other}`);
    }
    const digest = digests["postgres:17.7"]!;
    expect((await project.update("db")).lines.slice(0, 2)).toEqual([
      "db: postgres 17.7 -> a new image with this tag",
      "  its digest is written into the inventory, so that other containers with this tag keep their image",
    ]);
    expect(project.releases).toBe(releases(`17.7@sha256:${digest}`));
    expect(project.rows).toEqual([
      row("postgres", "17.7", old),
      row("postgres", `17.7@sha256:${digest}`, digest),
    ]);
    expect((await project.update("db")).lines.at(-1)).toBe("Nothing was changed.");
  });

  // Broken by: changing only the tag, so that the old image would run under the new name.
  test("a digest in the inventory follows its tag", async () => {
    const releases = (tag: string) =>
      `\n  app: { image: "${at}/app:${tag}@sha256:${digests[`app:${tag}`]}" }\n`;
    const project = new VersionsProject(releases("6.8.1"));
    await project.update("app");
    expect(project.releases).toBe(releases("6.9.0"));
  });

  test("a mirror's row for the new tag is kept", async () => {
    const rows = [{ ...row("app", "6.9.0", old), source: "built from source" }];
    const project = new VersionsProject(`\n  app: { image: "${at}/app:6.8.1" }\n`, rows);
    expect((await project.update("app")).lines.at(-1)).toBe(wrote("stacks/home.yaml"));
    expect(project.rows).toEqual(rows);
  });

  test("containers with the same image move together, and one that is left behind is named", async () => {
    const releases = (app: string, cron: string) =>
      `\n  cloud: { programs: { app: { image: "${at}/app:${app}" }, cron: { image: "${at}/app:${cron}" } } }\n`;
    const project = new VersionsProject(releases("6.8.1", "6.8.1"));
    await project.update("cloud", "--to", "6.8.3");
    expect(project.rows).toEqual([row("app", "6.8.3")]);
    expect((await project.update("cloud/app")).lines).toContain(
      "warning: cloud/cron had the same image as cloud/app, and stays at 6.8.3",
    );
    expect(project.releases).toBe(releases("6.9.0", "6.8.3"));
  });

  test("an OCI chart is downloaded and locked, and the previous one is kept", async () => {
    const releases = (version: string) =>
      `\n  chat:\n    chart: oci://${at}/chat\n    version: ${version} # stable\n`;
    const project = new VersionsProject(releases("1.0.0"));
    await project.update("chat", "--to", "1.2.3");
    expect(await project.update("chat")).toMatchObject({ ok: true });
    expect(project.releases).toBe(releases("1.3.0+build.7"));
    expect(project.read(`artifacts/charts/${at}/chat-1.3.0+build.7.tgz`)).toBe("1.3.0_build.7");
    expect(project.read(`artifacts/charts/${at}/chat-1.2.3.tgz`)).toBe("1.2.3");
    expect(await project.check()).toMatchObject({ ok: true });
  });

  test("if one version cannot be had, nothing is written", async () => {
    const down = `127.0.0.1:${(await freePorts(1))[0]}`;
    const limited = await serve((_request, response) => response.writeHead(429).end());
    const project = new VersionsProject(`${wiki("6.8.1", "17.5")}
  down: { image: "${down}/app:1.0" }
  limited: { image: "${limited}/app:1.0" }
  pi: { image: "${at}/pi:1.0" }
  chat: { chart: "oci://${at}/chat", version: 1.2.3 }
`);
    const { files } = project;
    for (const [line, error] of [
      [
        "wiki/app --to 6.8.4",
        `wiki/app: ${at}/app:6.8.4 does not exist; check its name and version`,
      ],
      ["chat --to 9.9.9", `chat: ${at}/chat:9.9.9 does not exist; check its name and version`],
      ["wiki down", `down: ${down} cannot be reached: fetch failed: connect ECONNREFUSED ${down}`],
      ["wiki limited", `limited: ${limited} limits the rate of requests; try again later`],
      [
        "wiki pi",
        `releases.pi: ${at}/pi:1.1 is built only for arm64, so the pod cannot run on node1 (amd64) or node2 (amd64) or node3 (amd64); choose an image or a tag that is built for amd64`,
      ],
    ] as const) {
      const { ok, lines } = await project.update(...line.split(" "));
      expect([ok, ...lines.slice(-2)]).toEqual([false, "Nothing was changed:", `  ${error}`]);
      expect(project.files).toEqual(files);
    }
  });
});

test("a repository's chart is locked only if it has the index's digest", async () => {
  const digest = sha256Of(Buffer.from("/wiki-1.3.0.tgz"));
  const wiki = ["2.0.0", "1.3.0"].map((version) => ({
    version,
    digest,
    urls: [`wiki-${version}.tgz`],
  }));
  const host = await serve(({ url }, response) =>
    response.end(url === "/index.yaml" ? stringify({ apiVersion: "v1", entries: { wiki } }) : url),
  );
  const source = `http://${host}/wiki`;
  const project = new VersionsProject(`\n  wiki: { chart: "${source}", version: "1.2.3" }\n`);
  await project.update("wiki");
  expect((await project.update("wiki", "--major")).lines.at(-1)).toContain(`, not ${digest}`);
  expect(project.releases).toBe(`\n  wiki: { chart: "${source}", version: "1.3.0" }\n`);
  expect(project.rows).toEqual([
    { name: `${host}/wiki`, version: "1.3.0", architecture: "all", source, sha256: digest },
  ]);
  expect(existsSync(join(project.folder, `artifacts/charts/${host}/wiki-2.0.0.tgz`))).toBe(false);
});

// prettier-ignore
test.each([
  ["", "name a release; `npx croft outdated --stack home` lists those with newer versions"],
  ["wikki", "the inventory has no release wikki; did you mean wiki?"],
  ["kubernetes", "the inventory has no release kubernetes; to upgrade it, follow docs/guides/upgrading.md"],
  ["wiki/dbb", "wiki has no container dbb; did you mean wiki/db?"],
  ["visits", "visits has the project's own chart charts/visits, so there is no published version; edit the chart or its `values`"],
  ["wiki --to 2.0", "--to is the version of one image or chart; name only one of wiki/app, wiki/db"],
  ["wiki/db --to db:2.0", "--to db:2.0 is not a tag; write one like 1.0"],
  ["chat --to ../2", "--to ../2 is not a chart's version; write one like 1.2.3"],
  ["wiki/db --to 2.0 --major", "--to takes any version, so leave out --major"],
])("`update %s` is refused before a registry is asked", async (line, message) => {
  const asked: unknown[] = [];
  const host = await serve(({ url }, response) => response.end(String(asked.push(url))));
  const project = new VersionsProject(`
  wiki: { programs: { app: { image: "${host}/app:1.0" }, db: { image: "${host}/db:1.0" } } }
  chat: { chart: "oci://${host}/chat", version: 1.2.3 }
  visits: { chart: charts/visits }
`);
  expect(await project.update(...line.split(" ").filter(Boolean))).toEqual({ ok: false, lines: [message] });
  expect(asked).toEqual([]);
});
