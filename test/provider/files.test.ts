/** The files of one layer as a set. What holds for each single file is in file.test.ts. */
import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { differences } from "../../provider/difference";
import { kind } from "../../provider/kinds/files/kind";
import type { FilesInputs } from "../../provider/kinds/files/resource";
import type { HostSession } from "../../provider/ssh/host-session";
import { openSession } from "./support/sessions";
import { Sshd } from "./support/sshd";
import { access } from "./support/world";
import { has } from "../support/prerequisites";

describe.runIf(has("sshd"))("Files on a real host", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-files-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  const at = (name: string) => join(folder, name);
  // Names that shells, stat(1) and sha256sum(1) each treat differently.
  const names = ["a.conf", "with a blank", "b|ar", "back\\slash", "$HOME", "*"];
  const file = (content: string) => ({ content, owner: "root:root", mode: "0644" });
  let session: HostSession;
  let set: FilesInputs;
  beforeAll(async () => {
    const sshd = await Sshd.start();
    session = openSession(sshd).session;
    const files = Object.fromEntries(names.map((name) => [at(name), file(`of ${name}\n`)]));
    set = { access: sshd.access(), set: "test", files };
  });
  const live = async () => (await kind.read(session, set))?.inputs;
  const shown = async () => [
    ...differences(kind.onChange, { ...(await live()) }, { ...set }).keys(),
  ];
  const path = (name: string, ...field: string[]) =>
    [`files[${JSON.stringify(at(name))}]`, ...field].join(".");

  test("before create, there is nothing", async () => expect(await live()).toBeUndefined());

  test("after create, all files are as declared", async () => {
    await kind.create(session, set);
    expect(readdirSync(folder).sort()).toEqual([...names].sort());
    expect(readFileSync(at("back\\slash"), "utf8")).toBe("of back\\slash\n");
    expect(await live()).toEqual(set);
  });

  test("drift is shown at its own file and field, and only files with drift are written again", async () => {
    writeFileSync(at("with a blank"), "another\n");
    writeFileSync(at("$HOME"), "of a.conf\n");
    chmodSync(at("b|ar"), 0o600);
    rmSync(at("*"));
    expect((await shown()).sort()).toEqual(
      [
        path("$HOME", "content"),
        path("*"),
        path("b|ar", "mode"),
        path("with a blank", "content"),
      ].sort(),
    );
    const found = await live();
    expect(found?.files[at("with a blank")]?.content).toBe("another\n");
    expect(found?.files[at("$HOME")]?.content).toBe("of a.conf\n");
    const untouched = statSync(at("a.conf")).ino;
    await kind.update(session, found!, set, ["files"]);
    expect(await live()).toEqual(set);
    expect(statSync(at("a.conf")).ino).toBe(untouched);
  });

  test("a file that is no longer declared is removed", async () => {
    const rest = Object.entries(set.files).filter(([path]) => path !== at("*"));
    const less = { ...set, files: Object.fromEntries(rest) };
    await kind.update(session, set, less, ["files"]);
    expect(readdirSync(folder)).not.toContain("*");
    set = less;
    expect(await live()).toEqual(set);
  });

  test("delete removes the files, and can be repeated", async () => {
    await kind.delete(session, set);
    await kind.delete(session, set);
    expect(readdirSync(folder)).toEqual([]);
    expect(await live()).toBeUndefined();
  });
});

test("faults name the file's own path", () => {
  const files = { "/etc/x": { content: "", owner: "root", mode: "644" } };
  expect(kind.check?.({ access, set: "s", files })).toEqual([
    { property: 'files["/etc/x"].owner', reason: '"root" is not "user:group"' },
    { property: 'files["/etc/x"].mode', reason: '"644" is not an octal mode like "0644"' },
  ]);
});

test("a file that cannot be read is not missing", async () => {
  const said = (reason: string) => `stat: cannot statx '/etc/x': ${reason}\n`;
  const read = (stderr: string) => {
    const probe = () => Promise.resolve({ code: 0, stdout: "", stderr, facts: { stats: "" } });
    const files = { "/etc/x": { content: "", owner: "root:root", mode: "0644" } };
    return kind.read({ probe }, { access, set: "s", files });
  };
  expect(await read(said("No such file or directory"))).toBeUndefined();
  await expect(read(said("Input/output error"))).rejects.toThrow("a: stat: cannot statx '/etc/x'");
});
