/**
 * What belongs to a build's context, and its tag. test/lab/builds/builder compares the rules of
 * .dockerignore with BuildKit's.
 */
import { execFileSync } from "node:child_process";
import { chmodSync, renameSync, symlinkSync, truncateSync, utimesSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { readContext } from "#components/addons/builds/live/context";
import { Dockerignore } from "#components/addons/builds/live/dockerignore";
import { buildOf } from "#components/releases/schema/build";
import { folderWith, writeFiles } from "#test/support/contexts";

const toy = {
  Dockerfile: "FROM scratch AS one\n",
  ".dockerignore": "*.log\n",
  "src/app.js": "one",
  "run.sh": "two",
};
const read = (context: string, more: object = {}) =>
  readContext(buildOf({ context, ...more }), "/");
const pathsIn = (folder: string, more: object = {}) =>
  read(folder, more).entries.map(({ path }) => path);

describe("the tag", () => {
  const { tag } = read(folderWith(toy));
  const after = (edit: (folder: string) => void, more: object = {}) => {
    const folder = folderWith(toy);
    edit(folder);
    return read(folder, more).tag;
  };

  // Broken by: any change to what is hashed, which would rebuild and restart every site's
  // applications.
  test("never changes for the same content", () => expect(tag).toBe("src-b17df61f36f3"));

  test.each<[string, (folder: string) => void]>([
    ["the time of a file", (folder) => utimesSync(join(folder, "run.sh"), 1, 1)],
    ["the umask", (folder) => chmodSync(join(folder, "run.sh"), 0o664)],
    ["an ignored file", (folder) => writeFiles(folder, { "debug.log": "x" })],
    [
      "a clone's own files",
      (folder) => writeFiles(folder, { ".git/HEAD": "x", "src/.DS_Store": "x" }),
    ],
    ["a pipe", (folder) => execFileSync("mkfifo", [join(folder, "pipe")])],
  ])("does not depend on %s", (_, edit) => expect(after(edit)).toBe(tag));

  test.each<[string, (folder: string) => void]>([
    ["content of the same length", (folder) => writeFiles(folder, { "src/app.js": "uno" })],
    ["a new empty file", (folder) => writeFiles(folder, { new: "" })],
    ["a name", (folder) => renameSync(join(folder, "run.sh"), join(folder, "run2.sh"))],
    ["the executable bit", (folder) => chmodSync(join(folder, "run.sh"), 0o755)],
    ["a link", (folder) => symlinkSync("run.sh", join(folder, "start"))],
  ])("changes with %s", (_, edit) => expect(after(edit)).not.toBe(tag));

  test.each([{ args: { A: 1 } }, { target: "one" }, { dockerfile: "run.sh" }])(
    "changes with %j",
    (more) => expect(after(() => undefined, more)).not.toBe(tag),
  );

  test("changes with a Dockerfile that is ignored", () => {
    const [first, second] = ["FROM a", "FROM b"].map((Dockerfile) =>
      read(folderWith({ Dockerfile, ".dockerignore": "Dockerfile" })),
    );
    expect(first!.tag).not.toBe(second!.tag);
  });
});

describe(".dockerignore", () => {
  // The examples of docs.docker.com, "Build context".
  test.each([
    ["*/temp*", ["a/temporary.txt", "a/temp/x"], ["temp", "a/b/temp"]],
    ["*/*/temp*", ["a/b/temporary.txt"], ["a/temp"]],
    ["temp?", ["tempa"], ["temp", "a/tempa"]],
    ["/foo/bar/", ["foo/bar", "foo/bar/x"], ["foo/barn"]],
    ["**/*.go", ["a.go", "a/b/c.go"], ["a.got", "ago"]],
    ["*.md\n!README*.md\nREADME-secret.md", ["a.md", "README-secret.md"], ["README.md"]],
    ["\uFEFF# a\r\n  b  \r\n", ["b"], ["# a", "a"]],
  ])("%j excludes %j, and not %j", (text, excluded, included) => {
    const rules = new Dockerignore(text);
    expect([...excluded, ...included].filter((path) => rules.excludes(path))).toEqual(excluded);
  });

  test("an excluded folder is opened only if an exception may lie in it", () => {
    const rules = new Dockerignore("data\nlib\n!lib/keep\n!*.md\n");
    expect(["data", "lib"].filter((name) => rules.mayIncludeBelow(name))).toEqual(["lib"]);
  });

  test("that of the Dockerfile counts before the folder's, and podman's without both", () => {
    const files = { Dockerfile: "", a: "", b: "", c: "", ".containerignore": "*\n!a" };
    expect(pathsIn(folderWith(files))).toEqual(["a"]);
    const usual = { ...files, ".dockerignore": "*\n!b" };
    expect(pathsIn(folderWith(usual))).toEqual(["b"]);
    expect(pathsIn(folderWith({ ...usual, "Dockerfile.dockerignore": "*\n!c" }))).toEqual(["c"]);
  });

  test("an exception brings .git back", () =>
    expect(
      pathsIn(folderWith({ Dockerfile: "", ".dockerignore": "!.git", ".git/HEAD": "" })),
    ).toEqual([".dockerignore", ".git", ".git/HEAD", "Dockerfile"]));
});

describe("a context is refused, and the advice works", () => {
  test("without its folder or its Dockerfile", () => {
    const folder = folderWith({ "docker/Dockerfile": "" });
    const [project, context] = [dirname(folder), basename(folder)];
    const reading = (written: string) => () => readContext(buildOf(written), project);
    expect(reading("croft-none")).toThrow(
      "croft-none does not exist; write the path of the folder",
    );
    expect(reading(`${context}/docker/Dockerfile`)).toThrow("is not a folder");
    expect(reading(context)).toThrow(
      `${context} has no Dockerfile; create it, or name another file like \`build: { context: ${context}, dockerfile: docker/Dockerfile }\``,
    );
    expect(pathsIn(folder, { dockerfile: "docker/Dockerfile" })).toHaveLength(2);
  });

  test("with several GB, naming where they are", () => {
    const folder = folderWith({ ...toy, "data/a": "", "data/b": "", "film.mkv": "" });
    for (const path of ["data/a", "data/b", "film.mkv"]) truncateSync(join(folder, path), 2 ** 31);
    expect(() => read(folder)).toThrow(
      `${folder} has 6.0 GiB, most of it in data (4.0 GiB), film.mkv (2.0 GiB), but a context may have 1.0 GiB; add what the image does not need to ${folder}/.dockerignore`,
    );
    writeFiles(folder, { ".dockerignore": "data\nfilm.mkv" });
    expect(pathsIn(folder)).toEqual([".dockerignore", "Dockerfile", "run.sh", "src", "src/app.js"]);
  });

  test.each([
    ["to a file outside", (outside: string) => `../../${basename(outside)}/notes`],
    ["by an absolute path", (outside: string) => join(outside, "notes")],
    ["to nothing outside", () => "../../croft-none"],
    ["through another link", (outside: string) => `top/../${basename(outside)}/notes`],
  ])("with a symbolic link %s", (_, targetIn) => {
    const [folder, target] = [folderWith(toy), targetIn(folderWith({ notes: "private" }))];
    symlinkSync("..", join(folder, "src/top"));
    symlinkSync(target, join(folder, "src/link"));
    expect(() => read(folder)).toThrow(`leads out of the context: src/link -> ${target}; replace`);
    writeFiles(folder, { ".dockerignore": "src/link" });
    expect(read(folder).entries).toContainEqual({ path: "src/top", type: "link", bytes: 0 });
  });

  test("with a pattern that is not valid", () =>
    expect(() => read(folderWith({ ...toy, ".dockerignore": "a[" }))).toThrow(
      /^a\[ in .*\.dockerignore is not a valid pattern/,
    ));
});
