/** Expected values: what `docker compose config` 5.5.1 prints for such files. */
import { expect, test } from "vitest";
import { imported, plain } from "../../support/compose";

const including = (entries: string, files: Record<string, string>) =>
  imported(`shop: { image: a:1, environment: [B] }\ninclude: [${entries}]`, files);
const db = (fields: string) => `services: { db: { image: a:1, ${fields} } }\n`;
const sources = (said: string) => said.match(/(?<=--data old:)\S+/g);

test("included services join the release, and their paths are relative to their file", () => {
  const { release, said, secrets, breaking } = including("db/c.yml", {
    "db/c.yml": `${db('secrets: [pin], volumes: [tables:/t, ./d:/d, "${PWD}/e:/e", { type: bind, source: f, target: /f }]')}name: other
volumes: { tables: }
secrets: { pin: { file: pin } }`,
    "db/pin": "12",
  });
  expect(Object.keys(release["programs"]!)).toEqual(["shop", "db"]);
  expect(sources(said)).toEqual([
    "/var/lib/docker/volumes/shop_tables/_data",
    "/srv/shop/db/d",
    "/srv/shop/e",
    "/srv/shop/db/f",
  ]);
  expect(secrets).toEqual({ pin: "12" });
  expect(breaking).toEqual([]);
});

test("an included file has its own .env, over which the main one wins", () =>
  expect(
    including("db/c.yml", {
      ".env": "A=outer",
      "db/.env": "A=inner\nB=inner",
      "db/v.env": "D=$A$B",
      "db/c.yml": db("environment: [A, B, C=$A$B], env_file: v.env"),
    }).release["programs"],
  ).toEqual({
    shop: plain,
    db: { ...plain, environment: { A: "outer", B: "inner", C: "outerinner", D: "outerinner" } },
  }));

test("a secret of an included .env is recognised by its value", () =>
  expect(
    including("db/c.yml", { "db/.env": "PW=hush", "db/c.yml": db("environment: [LOGIN=me:$PW]") })
      .secrets,
  ).toEqual({ pw: "hush" }));

test("the long form has overrides, a folder and an env file", () => {
  const { said } = including("{ path: [a.yml, b.yml], project_directory: x, env_file: v.env }", {
    "a.yml": db("volumes: [./a:/d]"),
    "b.yml": db("volumes: [./$V:/d]"),
    "v.env": "V=b",
  });
  expect(sources(said)).toEqual(["/srv/shop/x/b"]);
});

test("a file may have only includes, also nested and twice, and the override applies to them", () => {
  const { release, said } = imported("", {
    "compose.yml": "include: [a/c.yml, a/b/c.yml]",
    "compose.override.yml": "services: { db: { user: 7 } }",
    "a/c.yml": "include: [b/c.yml]",
    "a/b/c.yml": db("volumes: [./d:/d]"),
  });
  expect(release["programs"]).toEqual({ db: { ...plain, user: 7, volumes: { "/d": "10Gi" } } });
  expect(sources(said)).toEqual(["/srv/shop/a/b/d"]);
});

test.each([
  ["gone.yml", "", "compose.yml:3:11 include[0]: gone.yml does not exist"],
  ["oci://example.org/a", "", "include[0]: is a URL; download the file"],
  ["{ path: [] }", "", "write it like `include: [db/compose.yml]`"],
  ["a.yml", "include: [./compose.yml]", "a.yml:1:11 include[0]: is circular"],
  ["a.yml", "services: { Shop: { image: a } }", "a.yml:1:19 services.Shop: would be called shop"],
])("include: [%s] with %j is refused", (entry, text, message) =>
  expect(() => including(entry, { "a.yml": text })).toThrow(message),
);
