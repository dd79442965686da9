/**
 * Edits of releases that would cost data. The scripts run in the real shell;
 * test/lab/storage/data-guards has a real database.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { kind } from "#components/releases/kinds/release-data/kind";
import type { ReleaseDataInputs } from "#components/releases/kinds/release-data/resource";
import { ancestors } from "../../support/graph";
import type { Recording } from "../../support/record";
import { recordingOf, stackDocument } from "../../support/stacks";
import { StandInHost } from "../kubernetes/stand-in-host";

const image = "mariadb:11.8";
const db = { image, volumes: { "/data": "2Gi" } };
const wiki = (programs: object, more = {}) => ({
  wiki: { programs: structuredClone(programs), ...more },
});
const before = wiki({ db });

/** Most tests start from the same few inventories. */
const recordings = new Map<string, Promise<Recording>>();

function recorded(releases: object, more = {}): Promise<Recording> {
  const key = JSON.stringify([releases, more]);
  if (!recordings.has(key))
    recordings.set(key, recordingOf({ ...stackDocument("lab"), releases, ...more }));
  return recordings.get(key)!;
}

/**
 * What the kind reports for a change.
 * @param filled claims that have data; undefined if their directory is unavailable
 */
async function change(from: object, to: object, filled: string[] | undefined, more = {}) {
  const root = mkdtempSync(join(tmpdir(), "croft-volumes-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const directory = join(root, "volumes");
  if (filled) mkdirSync(join(directory, "wiki/db-data/data/empty"), { recursive: true });
  for (const claim of filled ?? []) {
    mkdirSync(join(directory, claim, "data"), { recursive: true });
    writeFileSync(join(directory, claim, "data/table"), "");
  }
  const inputs = async (releases: object, rest = {}) => ({
    ...((await recorded(releases, rest)).lookUp(kind.type, "releases")
      .inputs as unknown as ReleaseDataInputs),
    directory,
  });
  const [live, declared] = [await inputs(from), await inputs(to, more)];
  const host = new StandInHost();
  return {
    refusals: await kind.refuse!(host, declared, live),
    warnings: await kind.warn!(host, declared, live),
  };
}
const data = ["wiki/db-data"];

test("every release waits for the guard, whose digests of secrets are secret", async () => {
  const made = await recorded({ first: { chart: "charts/visits" }, ...before });
  for (const name of ["first", "wiki"])
    expect([
      ...ancestors(made.resources).get(`kubernetes:helm.sh/v3:Release releases-${name}`)!,
    ]).toContain(`${kind.type} releases`);
  expect(made.lookUp(kind.type, "releases").secrets).toEqual(["generated", "secrets"]);
});

describe("a volume with data", () => {
  test("is not left behind by a renamed container", async () =>
    expect((await change(before, wiki({ sql: db }), data)).refusals).toEqual([
      "wiki/sql would start on the empty volume wiki/sql-data, and leave the data of wiki/db in wiki/db-data. To keep using them, " +
        "write `/data: { size: 2Gi, name: db-data }`. To start empty on purpose, add wiki/db-data to `volumes.abandon`",
    ]));

  test.each<[string, object, string]>([
    [
      "another path",
      wiki({ db: { image, volumes: { "/new": "2Gi" } } }),
      "write `/new: { size: 2Gi, name: db-data }`",
    ],
    [
      "another namespace",
      wiki({ db }, { namespace: "home" }),
      "write `namespace: wiki` for wiki and `/data:",
    ],
    [
      "a renamed release",
      { notes: before.wiki },
      "without either release first, and then write `namespace: wiki` for notes",
    ],
    ["a removed line", wiki({ db: { image } }), "wiki/db would run without the volume db-data"],
    [
      "a path in its place",
      wiki({ db: { image, volumes: { "/data": { path: "/srv/home/db" } } } }),
      "would start on the empty folder /srv/home/db",
    ],
  ])("nor by %s", async (_, after, expected) =>
    expect((await change(before, after, data)).refusals).toEqual([
      expect.stringContaining(expected),
    ]),
  );

  test("is assumed if no host can check", async () =>
    expect((await change(before, wiki({ sql: db }), undefined)).refusals).toHaveLength(1));

  test.each<[string, object, string[], object]>([
    [
      "its name is kept",
      wiki({ sql: { image, volumes: { "/data": { size: "2Gi", name: "db-data" } } } }),
      data,
      {},
    ],
    ["it is abandoned", wiki({ sql: db }), data, { volumes: { abandon: data } }],
    ["it is to be erased", wiki({ sql: db }), data, { volumes: { erase: data } }],
    ["it has only empty folders", wiki({ sql: db }), [], {}],
    ["its successor has data too", wiki({ sql: db }), [...data, "wiki/sql-data"], {}],
    ["its container is removed", wiki({ app: { image } }), data, {}],
    [
      "an unrelated release replaces its own",
      { films: { image, volumes: { "/config": "1Gi" } } },
      data,
      {},
    ],
  ])("is no obstacle if %s", async (_, after, filled, more) =>
    expect((await change(before, after, filled, more)).refusals).toEqual([]),
  );
});

describe("a secret", () => {
  const using = (name: string, origin = "generated", more = {}) => {
    const environment = { PASSWORD: `$(secret:${name})` };
    return wiki(
      { db: { ...db, environment }, app: { image, environment: { ...environment } } },
      { secrets: { [name]: origin }, ...more },
    );
  };

  test("that is renamed is warned of for the container with data alone", async () =>
    expect(await change(using("old"), using("new"), data)).toEqual({
      refusals: [],
      warnings: [
        expect.stringMatching(
          /^wiki\/db gets the secret wiki.new in place of wiki.old.* wiki\/db-data .*`allow: \[secret-changes\]`/,
        ),
      ],
    }));

  test("is named in the advice for a renamed release, and in the second of its two runs", async () => {
    const { wiki: release } = using("old");
    expect((await change({ wiki: release }, { notes: release }, data)).refusals[0]).toContain(
      "`npx croft secret show wiki.NAME`",
    );
    const [between, renamed] = [{ other: { image } }, { notes: { ...release, namespace: "wiki" } }];
    expect((await change(between, renamed, data)).warnings).toEqual([
      expect.stringMatching(/^notes\/db starts on the existing data of wiki\/db-data/),
    ]);
    expect((await change(between, renamed, [])).warnings).toEqual([]);
  });

  test("with another value is warned of, also for a chart", async () => {
    expect((await change(using("old"), using("old", "given"), data)).warnings).toEqual([
      expect.stringMatching(/^wiki\/db gets a new value of the secret wiki.old\./),
    ]);
    const chart = (origin: string) => ({
      wiki: { chart: "charts/visits", namespace: "wiki", secrets: { old: origin } },
    });
    expect((await change(chart("generated"), chart("given"), data)).warnings).toEqual([
      expect.stringMatching(/^wiki gets a new value of the secret wiki.old\./),
    ]);
  });

  test.each<[string, object, object, string[]]>([
    ["is unchanged", using("old"), using("old"), data],
    ["is new", before, using("new"), data],
    ["changes before there are data", using("old"), using("new"), []],
    ["may change", using("old"), using("new", "generated", { allow: ["secret-changes"] }), data],
  ])("that %s is not", async (_, from, to, filled) =>
    expect((await change(from, to, filled)).warnings).toEqual([]),
  );
});
