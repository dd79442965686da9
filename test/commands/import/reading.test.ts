/** Encodings and syntax errors, and the files that an init script reads. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { readFromDisk } from "#commands/import/compose/files";
import { convert } from "#commands/import/import-file";
import { renderFault } from "#inventory/fault";
import { parseYaml } from "#inventory/parse";
import { afterFile } from "../../support/cleanup";
import { alone, imported } from "../../support/compose";
import { stackDocument } from "../../support/stacks";

/** @param bytes undefined for a folder */
function importWith(name: string, bytes: Buffer | undefined) {
  const folder = mkdtempSync(join(tmpdir(), "croft-import-"));
  afterFile(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "shop.yml");
  writeFileSync(file, "services: { shop: { image: a:1, environment: [B], env_file: v.env } }");
  if (bytes) writeFileSync(join(folder, name), bytes);
  else mkdirSync(join(folder, name));
  const inventory = { file: "home.yaml", text: stringify(stackDocument("pi")) };
  return convert({ stack: "home", file }, { inventory }, readFromDisk).plan.programs["shop"]!
    .environment;
}

const env = "A=1\r\nB=grün\r\n";

describe.each([".env", "v.env", "shop.yml"])("%s", (name) => {
  test.each([
    ["UTF-16", Buffer.from(`\ufeff${env}`, "utf16le")],
    ["UTF-16 without a mark", Buffer.from(env, "utf16le").swap16()],
    ["Windows-1252", Buffer.from(env, "latin1")],
  ])("is refused in %s", (_, bytes) =>
    expect(() => importWith(name, bytes)).toThrow(
      `${name} is not text in UTF-8; save it in that encoding`,
    ),
  );
});

test("an .env that Notepad has saved as UTF-8 is read", () =>
  expect(importWith(".env", Buffer.from(`\ufeff${env}`))).toEqual({ B: "grün" }));

test("a folder named .env is ignored", () => expect(importWith(".env", undefined)).toEqual({}));

test.each([
  "services:\n\ta: {}",
  'services:\n  a:\n    image: "a:1\n    user: 1\n',
  "services:\n  a:\n    image: a:1\n      user: 1\n",
  "services:\n  a:\n    image: a:1\n    image: a:2\n",
  "services:\n\u00a0\u00a0a:\n\u00a0\u00a0\u00a0\u00a0image: a:1\n",
  "services: { a: { image: [ }",
  "services: {}\n---\nservices: {}",
])("%j gets the inventory parser's message", (text) =>
  expect(() => imported("", { "compose.yml": text })).toThrow(
    renderFault(parseYaml({ file: "compose.yml", text }, "").faults[0]!),
  ),
);

test.each(["*hush", "|hush", ">hush", "!hush", "]hush", "@hush", '"\\Uhushhush"', '"a"hush'])(
  "the error for the password %s does not show it",
  (value) =>
    expect(() => imported(`a:\n    environment:\n      PASSWORD: ${value}`)).toThrow(
      /^(?!.*hush).*compose\.yml:4:/s,
    ),
);

test.each([
  ["psql -f /schema/notes.sql", "files"],
  ['for one in "/schema"/*.sql; do psql <$one; done', "files"],
  ["pg_dump > /schema/notes.sql", "volumes"],
  ["psql -c \"create tablespace a location '/schema/a'\"", "volumes"],
])("with the init script `%s`, a small folder becomes %s", (script, field) =>
  expect(
    alone("volumes: [./load.sh:/docker-entrypoint-initdb.d/load.sh, ./sql:/schema]", {
      "load.sh": script,
      "sql/notes.sql": "select 1;",
    }).release[field],
  ).toMatchObject(field === "files" ? { "/schema/notes.sql": "select 1;" } : { "/schema": "10Gi" }),
);
