import {
  appendFileSync,
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { kind } from "../../provider/kinds/file/kind";
import type { FileInputs } from "../../provider/kinds/file/resource";
import type { HostSession } from "../../provider/ssh/host-session";
import { openSession } from "./support/sessions";
import { Sshd } from "./support/sshd";
import { has } from "../support/prerequisites";

describe.runIf(has("sshd"))("File on a real host", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-file-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  let session: HostSession;
  let file: FileInputs;
  beforeAll(async () => {
    const sshd = await Sshd.start();
    session = openSession(sshd).session;
    file = {
      access: sshd.access(),
      path: join(folder, "made/by us/croft.conf"),
      content: "one\nit's $two\n",
      owner: "root:root",
      mode: "0640",
      sensitive: false,
      checker: "",
    };
  });
  const live = async (declared = file) => (await kind.read(session, declared))?.inputs;

  test("before create, there is nothing", async () => expect(await live()).toBeUndefined());

  test("after create, content, owner, mode and missing directories are as declared", async () => {
    await kind.create(session, file);
    expect(readFileSync(file.path, "utf8")).toBe("one\nit's $two\n");
    expect(statSync(file.path).mode & 0o7777).toBe(0o640);
    expect(statSync(join(folder, "made")).mode & 0o7777).toBe(0o755);
    expect(await live()).toEqual(file);
  });

  test("a second run changes nothing, and leaves nothing beside the file", async () => {
    await kind.create(session, file);
    expect(await live()).toEqual(file);
    expect(readdirSync(join(folder, "made/by us"))).toEqual(["croft.conf"]);
  });

  test.each<[keyof FileInputs, () => void, string]>([
    ["content", () => writeFileSync(file.path, "changed\n"), "changed\n"],
    ["content", () => writeFileSync(file.path, Buffer.from("caf\xe9\n", "latin1")), "caf\uFFFD\n"],
    ["content", () => appendFileSync(file.path, "\0"), "one\nit's $two\n\uFFFD"],
    ["mode", () => chmodSync(file.path, 0o4755), "4755"],
  ])("drift of %s is shown and repaired", async (field, tamper, seen) => {
    tamper();
    expect(await live()).toEqual({ ...file, [field]: seen });
    await kind.update(session, (await live()) ?? file, file, [field]);
    expect(await live()).toEqual(file);
  });

  test("leftovers of a killed write are removed, and a symlink there is not followed", async () => {
    const elsewhere = join(folder, "elsewhere");
    writeFileSync(elsewhere, "untouched");
    symlinkSync(elsewhere, join(folder, "made/by us/.croft.conf.croft"));
    await kind.create(session, file);
    expect(readdirSync(join(folder, "made/by us"))).toEqual(["croft.conf"]);
    expect(readFileSync(elsewhere, "utf8")).toBe("untouched");
  });

  test("the owner is shown as it is declared, by name or by number", async () => {
    const mine = { ...file, owner: "daemon:daemon" };
    await kind.update(session, file, mine, ["owner"]);
    expect(await live(mine)).toEqual(mine);
    const [uid, gid] = [statSync(file.path).uid, statSync(file.path).gid];
    expect(await live({ ...file, owner: "0:0" })).toMatchObject({ owner: `${uid}:${gid}` });
    await kind.update(session, mine, file, ["owner"]);
  });

  test("the live content of a sensitive file is never sent", async () => {
    const secret = { ...file, sensitive: true };
    expect(await live(secret)).toEqual(secret);
    writeFileSync(file.path, "somebody else's secret\n");
    expect((await live(secret))?.content).toMatch(/^\[differs: sha256 [0-9a-f]{64}\]$/);
  });

  test("a long file that differs is shown by its hash", async () => {
    writeFileSync(file.path, "x".repeat(70_000));
    expect((await live())?.content).toMatch(/^\[differs: sha256 [0-9a-f]{64}\]$/);
  });

  test("a symlink in its place is drift, and its target stays untouched", async () => {
    const target = join(folder, "target");
    writeFileSync(target, "mine\n");
    rmSync(file.path);
    symlinkSync(target, file.path);
    expect((await live())?.content).toBe("[is a symbolic link]");
    await kind.update(session, file, file, ["content"]);
    expect(await live()).toEqual(file);
    expect(readFileSync(target, "utf8")).toBe("mine\n");
  });

  // Broken by: renaming the new file over it, which fails.
  test("a directory in its place is drift, and its content is kept", async () => {
    rmSync(file.path);
    mkdirSync(join(file.path, "kept"), { recursive: true });
    expect((await live())?.content).toMatch(/^\[is a directory: .*\.off\]$/);
    await kind.update(session, file, file, ["content"]);
    expect(await live()).toEqual(file);
    expect(readdirSync(`${file.path}.off`)).toEqual(["kept"]);
    for (const held of [["another"], []]) {
      rmSync(file.path);
      for (const name of ["", ...held]) mkdirSync(join(file.path, name));
      await kind.update(session, file, file, ["content"]);
    }
    expect(readdirSync(`${file.path}.off`)).toEqual(["another"]);
    expect(readdirSync(`${file.path}.off.~1~`)).toEqual(["kept"]);
    for (const off of [".off", ".off.~1~"]) rmSync(`${file.path}${off}`, { recursive: true });
  });

  test("a file that the checker rejects does not replace the old one", async () => {
    const checker = 'grep -q good "$candidate" || { echo "no good in it"; exit 1; }';
    const bad = { ...file, content: "bad\n", checker };
    await expect(kind.update(session, file, bad, ["content"])).rejects.toThrow(
      `the checker rejected the new ${file.path}: no good in it`,
    );
    expect(await live()).toEqual(file);
    const good = { ...file, content: "good\n", checker };
    await kind.update(session, file, good, ["content"]);
    expect(await live(good)).toEqual(good);
    expect(readdirSync(join(folder, "made/by us"))).toEqual(["croft.conf"]);
  });

  test("empty and large contents arrive complete", async () => {
    for (const content of ["", "x", "é\n".repeat(400_000)]) {
      await kind.update(session, file, { ...file, content }, ["content"]);
      expect(readFileSync(file.path, "utf8")).toBe(content);
    }
  });

  test("delete removes the file, and can be repeated", async () => {
    await kind.delete(session, file);
    await kind.delete(session, file);
    expect(await live()).toBeUndefined();
  });
});

test.each<[Partial<FileInputs>, string]>([
  [{ path: "etc/x" }, 'path: "etc/x" is not an absolute file path'],
  [{ path: "/etc/" }, 'path: "/etc/" is not an absolute file path'],
  [{ owner: "root" }, 'owner: "root" is not "user:group"'],
  [{ mode: "644" }, 'mode: "644" is not an octal mode like "0644"'],
  [{ content: "a\0" }, "content: contains a NUL byte, but must be text"],
])("refused: %j", (change, expected) => {
  const access = { host: "h", address: "a", port: 22, user: "root", hostKey: "" };
  const valid = { access, path: "/etc/x", content: "", owner: "a:b", mode: "0600" };
  const inputs = { ...valid, sensitive: false, checker: "", ...change };
  expect(kind.check?.(inputs).map((f) => `${f.property}: ${f.reason}`)).toEqual([expected]);
});
