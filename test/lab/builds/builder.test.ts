/**
 * Both kinds on a builder. It needs no hosts, but BuildKit from the lab's mirror. Not proved here:
 * the nodes' part, which needs containerd; builds/builds has it.
 */
import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import {
  chmodSync,
  existsSync,
  linkSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { kind as image } from "#components/addons/builds/kinds/built-images/kind";
import type { BuiltImagesInputs } from "#components/addons/builds/kinds/built-images/resource";
import { kind as kept } from "#components/addons/builds/kinds/kept-images/kind";
import { readContext } from "#components/addons/builds/live/context";
import {
  buildConstants,
  buildsFolder,
  registryFolder,
} from "#components/addons/builds/live/places";
import { buildOf } from "#components/releases/schema/build";
import { shellScripts } from "#provider/shell-file";
import { folderWith, writeFiles } from "../../support/contexts";
import {
  built,
  inputsFor,
  listed,
  manifestOf,
  onHost,
  opened,
  registry,
  repositoryOf,
  sshd,
  startBuilder,
  tagOf,
  unpacked,
  withShell,
} from "../support/builder";

beforeAll(startBuilder);

/** Runs a command with the functions of KeptImages. */
function onBuilder(command: string, constants = {}) {
  const script = shellScripts("components/addons/builds/kinds/kept-images", "kind.sh", {
    ...buildConstants,
    ...constants,
  });
  return opened.session.run(sshd.access("one"), {
    text: script(`on_builder; make_folders; ${command}`),
  });
}

test("builds with the Dockerfile, arguments and target, and reuses layers after an edit", async () => {
  const context = withShell({
    "docker/App": `FROM scratch AS app
COPY root /
ARG TEXT
RUN printf %s "$TEXT" >/text && read -r id </proc/sys/kernel/random/uuid && echo $id >/id
COPY line /
FROM app
RUN exit 1
`,
    line: "one",
  });
  const TEXT = `a, 'b' "c" $(d) \\e\n--f`;
  const options = { dockerfile: "docker/App", args: { TEXT }, target: "app" };
  expect(await image.read(opened.session, inputsFor("toy", context, options))).toBeUndefined();
  const first = await built("toy", context, options);
  expect(opened.progress).toContainEqual(expect.stringMatching(/\[app 1\/3\] COPY root \/$/));
  expect(await image.read(opened.session, first)).toEqual({ inputs: first });

  writeFiles(context, { line: "two" });
  const second = await built("toy", context, options);
  const filesOf = async (inputs: BuiltImagesInputs) => {
    const folder = await unpacked("toy", tagOf(inputs));
    return ["line", "text", "id"].map((name) => readFileSync(join(folder, name), "utf8"));
  };
  const [before, after] = [await filesOf(first), await filesOf(second)];
  expect(before).toEqual(["one", TEXT, expect.stringMatching(/^[\w-]{36}\n$/)]);
  expect(after).toEqual(["two", TEXT, before[2]]);

  await built("toy", context, options);
  expect(opened.progress).toEqual([]);
});

test("a failed build has its last lines in the error, and pushes nothing", async () => {
  // BuildKit relays stdout and stderr through separate pipes, so their order is fixed only between
  // steps.
  const context = withShell({
    Dockerfile: `FROM scratch
COPY root /
RUN i=0; while [ $i -lt 50 ]; do echo line $((i += 1)); done
RUN echo no such module >&2; ${"true; \\\n".repeat(25)} exit 3
`,
  });
  const error = await built("broken", context).catch((error: Error) => error.message);
  expect(error).toMatch(/^building \S+ on one failed, so the release is unchanged/);
  expect(error).toMatch(/\n {2}#\d+ [\d.]+ line 50\n/);
  expect(error).toMatch(/\n {2}#\d+ [\d.]+ no such module\n[^]*Dockerfile:4\n.*exit code: 3$/);
  expect(error).not.toContain("line 10\n");
  expect(await image.read(opened.session, inputsFor("broken", context))).toBeUndefined();
});

test("the context arrives whole, in several pieces, without the workstation's permissions", async () => {
  const long = `${"long ".repeat(30)}é\nx`;
  const context = folderWith({
    Dockerfile: "FROM scratch\nCOPY . /",
    // Neither may count on the builder.
    "Dockerfile.dockerignore": "*ockerfile*\n.dockerignore\nprivate",
    ".dockerignore": "run",
    private: "",
    "@first": "",
    "-dash/run": "",
    run: "",
    [long]: "",
  });
  const large = randomBytes(9 * 2 ** 20);
  writeFileSync(join(context, "large"), large, { mode: 0o600 });
  chmodSync(join(context, "run"), 0o4770);
  symlinkSync("../large", join(context, "-dash/link"));
  const folder = await unpacked("whole", tagOf(await built("whole", context)));
  expect(opened.progress.filter((line) => line.startsWith("sent "))).toHaveLength(2);
  expect(listed(folder, "%P %m %l")).toEqual([
    "-dash 755 ",
    "-dash/link 777 ../large",
    "-dash/run 644 ",
    "@first 644 ",
    "large 644 ",
    `${long} 644 `,
    "run 755 ",
  ]);
  expect(readFileSync(join(folder, "large")).equals(large)).toBe(true);
});

// Broken by: leaving them to the library, which then ends its stream twice.
test("hard links arrive as files of their own", async () => {
  const context = folderWith({ Dockerfile: "FROM scratch\nCOPY *.bin /" });
  for (let count = 10; count < 50; count++) {
    const file = join(context, `${count}a.bin`);
    writeFileSync(file, randomBytes(70_000));
    for (const twin of "bc") linkSync(file, join(context, `${count}${twin}.bin`));
  }
  const folder = await unpacked("linked", tagOf(await built("linked", context)));
  expect(listed(folder, "%n %s")).toEqual(Array(120).fill("1 70000"));
});

test("a .dockerignore leaves the files that BuildKit itself would copy", async () => {
  const paths =
    `a.md README.md docs/b.md docs/keep/c.txt docs/drop/d.txt src/e.go src/f.txt src/x/g.go tmp1/h tmp22/i
      log/j log/k/l v1 vx a.b axb node_modules/m src/node_modules/n`.split(/\s+/);
  const context = folderWith({
    ...Object.fromEntries(paths.map((path) => [path, ""])),
    Dockerfile: "FROM scratch\nCOPY . /",
    ".dockerignore":
      "# a\n*.md\n!README.md\ndocs\n!docs/keep\n**/*.go\ntmp?\n/log/*\nv[0-9]\n./a.b\nnode_modules/\n",
  });
  const copied = folderWith({});
  const folders = `--local context=${context} --local dockerfile=${context} --output type=local,dest=${copied}`;
  await onBuilder(`with_buildkit "" build --frontend dockerfile.v0 ${folders}`);
  const { entries } = readContext(buildOf(context), "/");
  expect(entries.map(({ path }) => path).sort()).toEqual(listed(copied));
});

test("a context that has changed since the program read it is not built", async () => {
  const context = folderWith({ Dockerfile: "FROM scratch\nCOPY . /" });
  const inputs = inputsFor("late", context);
  writeFiles(context, { more: "" });
  await expect(image.create(opened.session, inputs)).rejects.toThrow("has changed since");
});

test("the registry that serves the nodes accepts no push and no deletion", async () => {
  const tag = tagOf(await built("firm", folderWith({ Dockerfile: "FROM scratch\nCOPY . /" })));
  const digest = (await manifestOf("firm", tag)).headers.get("docker-content-digest");
  const status = async (method: string, path: string) =>
    (await fetch(`${registry}/firm/app/${path}`, { method })).status;
  expect([
    await status("POST", "blobs/uploads/"),
    await status("PUT", `manifests/${tag}`),
    await status("DELETE", `manifests/${digest}`),
    (await manifestOf("firm", tag)).status,
  ]).toEqual([405, 405, 405, 200]);
});

test("a build whose daemon is killed fails, its step ends, and the next build works", async () => {
  const mark = randomBytes(8).toString("hex");
  const context = withShell({
    Dockerfile: `FROM scratch\nCOPY root /\nRUN while :; do : ${mark}; done`,
    "root/line": "one",
  });
  utimesSync(join(context, "root/line"), 1e9, 1e9);
  const outcome = built("killed", context).catch((error: Error) => error.message);
  const printed = (command: string, ...args: string[]) =>
    spawnSync(command, args, { encoding: "utf8" }).stdout.trim();
  const step = () => printed("pgrep", "-f", mark);
  await expect.poll(step, { timeout: 60_000 }).not.toBe("");
  const parentOf = (id: string) => printed("ps", "-o", "ppid=", id);
  const daemon = parentOf(parentOf(step()));
  expect(printed("ps", "-o", "comm=", daemon)).toBe("buildkitd");
  process.kill(Number(daemon), "SIGKILL");
  expect(await outcome).toContain("failed, so the release is unchanged");
  expect(step()).toBe("");
  writeFiles(context, { Dockerfile: "FROM scratch\nCOPY root /\nRUN :", "root/line": "two" });
  utimesSync(join(context, "root/line"), 1e9, 1e9);
  const folder = await unpacked("killed", tagOf(await built("killed", context)));
  expect(readFileSync(join(folder, "line"), "utf8")).toBe("two");
});

test("the cache loses copies of contexts at once, and layers that are both old and too many", async () => {
  const context = folderWith({ Dockerfile: "FROM scratch\nCOPY ballast /" });
  writeFileSync(join(context, "ballast"), randomBytes(3e6));
  await built("heavy", context);
  const copiesAfter = async (limits: object) => {
    await onBuilder("remove_old_cache", limits);
    return listed(onHost(`${buildsFolder}/cache`), "%f").filter((file) => file === "ballast")
      .length;
  };
  expect(await copiesAfter({ KEPT_CACHE_MB: 1 })).toBe(1);
  expect(await copiesAfter({ KEPT_CACHE_HOURS: 0 })).toBe(1);
  expect(await copiesAfter({ KEPT_CACHE_MB: 1, KEPT_CACHE_HOURS: 0 })).toBe(0);
});

test("old images go with their layers, but not the one that ran before upgrades failed", async () => {
  const { session } = opened;
  const context = folderWith({ Dockerfile: "FROM scratch\nCOPY line /" });
  const deploy = async (tag: string) => {
    const inputs = { access: sshd.access("one"), deployed: { [repositoryOf("aged")]: tag } };
    await kept.create(session, inputs);
    expect(await kept.read(session, inputs)).toEqual({ inputs });
  };
  const tags: string[] = [];
  for (let version = 0; version < 7; version++) {
    writeFiles(context, { line: `version ${version}` });
    tags.push(tagOf(await built("aged", context)));
    if (version === 0 || version === 6) await deploy(tags.at(-1)!);
  }
  const statuses = tags.map(async (tag) => (await manifestOf("aged", tag)).status);
  expect(await Promise.all(statuses)).toEqual([200, 404, 200, 200, 200, 200, 200]);
  expect(readFileSync(join(await unpacked("aged", tags[0]!), "line"), "utf8")).toBe("version 0");
  const storage = onHost(`${registryFolder}/docker/registry/v2`);
  // A manifest, a configuration and a layer for each, and nothing of the repositories that are not
  // declared.
  expect(listed(`${storage}/blobs`).filter((file) => file.endsWith("/data"))).toHaveLength(6 * 3);
  expect(readdirSync(onHost("/var/lib/croft/builds/work/aged/app"))).not.toContain("context");

  const pinned = (pin: string) => image.refuse!(session, inputsFor("aged", "/none", { pin }));
  expect(await pinned(tags[0]!)).toEqual([]);
  expect(await pinned(tags[1]!)).toEqual([
    `one does not have the build ${tags[1]}. Remove \`pin\` to build /none, or write one of ${tags.toSpliced(1, 1).reverse().join(", ")}`,
  ]);

  for (const version of [2, 3, 4, 5]) await deploy(tags[version]!);
  expect((await manifestOf("aged", tags[0]!)).status).toBe(404);

  await kept.delete(session, { access: sshd.access("one"), deployed: {} });
  expect(existsSync(onHost("/var/lib/croft/builds"))).toBe(false);
});
