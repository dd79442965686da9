/**
 * Both kinds on a builder, through SSH, with the real buildah and docker-registry. Not proved here: the nodes' part, which
 * needs containerd, and base images; test/lab/5-builds has both.
 */
import { execFileSync, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import {
  chmodSync,
  cpSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { kind as image } from "../../../components/builds/kinds/built-images/kind";
import type { BuiltImagesInputs } from "../../../components/builds/kinds/built-images/resource";
import { kind as kept } from "../../../components/builds/kinds/kept-images/kind";
import { readContext } from "../../../components/builds/live/context";
import { registryFolder, registryPort } from "../../../components/builds/live/places";
import { renderRegistry } from "../../../components/builds/render";
import { buildOf } from "../../../components/releases/schema/build";
import { openSession, type Opened } from "../../provider/support/sessions";
import { Sshd } from "../../provider/support/sshd";
import { afterFile } from "../../support/cleanup";
import { folderWith, writeFiles } from "../../support/contexts";
import { freePorts } from "../../support/free-ports";
import { has } from "../../support/prerequisites";
import { host } from "../../support/site";

describe.runIf(has("sshd", "namespaces", "buildah", "registry"))("a builder", () => {
  let sshd: Sshd;
  let opened: Opened;
  let registry: string;
  const onHost = (path: string) => path.replace("/var/lib/croft", join(sshd.folder, "own"));

  beforeAll(async () => {
    mkdirSync("/var/lib/croft", { recursive: true });
    sshd = await Sshd.start({ owns: "/var/lib/croft" });
    opened = openSession(sshd);
    const [port] = await freePorts(1);
    const configuration = renderRegistry({ ...host("one", 1, []), meshAddress: "127.0.0.1" })
      .replace(registryFolder, onHost)
      .replace(`:${registryPort}`, `:${port}`);
    const folder = folderWith({ "registry.yml": configuration });
    const daemon = spawn("docker-registry", ["serve", `${folder}/registry.yml`], {
      stdio: "ignore",
    });
    afterFile(() => void daemon.kill());
    registry = `http://127.0.0.1:${port}/v2`;
    await vi.waitFor(() => fetch(`${registry}/`), { timeout: 60_000 });
  });

  const repositoryOf = (name: string) => `builds.croft.internal/${name}/app`;
  const tagOf = ({ builders }: BuiltImagesInputs) => builders["one"]!.tags["app"]!;

  function inputsFor(name: string, context: string, more: object = {}): BuiltImagesInputs {
    const build = buildOf({ context, ...more });
    const tag = build.pin ?? readContext(build, "/").tag;
    const builders = { one: { access: sshd.access("one"), tags: { app: tag } } };
    return { release: name, builders, nodes: {}, builds: { app: build }, mirror: "", away: [] };
  }

  async function built(name: string, context: string, more: object = {}) {
    const inputs = inputsFor(name, context, more);
    opened.progress.length = 0;
    await image.create(opened.session, inputs);
    return inputs;
  }

  const manifestOf = (name: string, tag: string) =>
    fetch(`${registry}/${name}/app/manifests/${tag}`, {
      headers: { accept: "application/vnd.docker.distribution.manifest.v2+json" },
    });

  /** A folder with the image's files, as the registry serves them. */
  async function unpacked(name: string, tag: string): Promise<string> {
    const { layers } = (await (await manifestOf(name, tag)).json()) as {
      layers: { digest: string }[];
    };
    const folder = folderWith({});
    for (const { digest } of layers) {
      const blob = await fetch(`${registry}/${name}/app/blobs/${digest}`);
      const input = Buffer.from(await blob.arrayBuffer());
      execFileSync("tar", ["-xzp", "-C", folder], { input });
    }
    return folder;
  }

  const listed = (folder: string, format = "%P") =>
    execFileSync("find", [folder, "-mindepth", "1", "-printf", `${format}\\0`], {
      encoding: "utf8",
    })
      .split("\0")
      .slice(0, -1)
      .sort();

  /** A context whose `root` has this machine's shell. */
  function withShell(files: Readonly<Record<string, string>>): string {
    const folder = folderWith(files);
    const libraries = execFileSync("ldd", ["/bin/sh"], { encoding: "utf8" }).match(/\/\S+/g)!;
    for (const path of ["/bin/sh", ...libraries])
      cpSync(path, join(folder, "root", path), { dereference: true });
    return folder;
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
    expect(opened.progress).toContainEqual(expect.stringMatching(/STEP 2\/5: COPY root \/$/));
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
    // buildah relays stdout and stderr through separate pipes, so their order is fixed only between steps.
    const context = withShell({
      Dockerfile: `FROM scratch
COPY root /
RUN i=0; while [ $i -lt 50 ]; do echo line $((i += 1)); done
RUN echo no such module >&2; exit 3
`,
    });
    const error = await built("broken", context).catch((it: Error) => it.message);
    expect(error).toMatch(/^building \S+ on one failed, so the release is unchanged/);
    expect(error).toMatch(/\n {2}line 50\n/);
    expect(error).toMatch(/\n {2}no such module\n[^]*exit status 3$/);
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
    expect(opened.progress.filter((it) => it.startsWith("sent "))).toHaveLength(2);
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

  test("a .dockerignore leaves the files that buildah itself would copy", () => {
    const paths =
      `a.md README.md docs/b.md docs/keep/c.txt docs/drop/d.txt src/e.go src/f.txt src/x/g.go tmp1/h tmp22/i
      log/j log/k/l v1 vx a.b axb node_modules/m src/node_modules/n`.split(/\s+/);
    const context = folderWith({
      ...Object.fromEntries(paths.map((path) => [path, ""])),
      Dockerfile: "FROM scratch\nCOPY . /",
      ".dockerignore":
        "# a\n*.md\n!README.md\ndocs\n!docs/keep\n**/*.go\ntmp?\n/log/*\nv[0-9]\n./a.b\nnode_modules/\n",
    });
    const [store, copied] = [folderWith({}), folderWith({})];
    const own = `--root ${store}/root --runroot ${store}/run --storage-driver vfs`;
    const options = `--cni-config-dir ${store}/cni --output ${copied}`;
    execFileSync("buildah", `${own} build ${options} ${context}`.split(" "), { stdio: "pipe" });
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
    // A manifest, a configuration and a layer for each, and nothing of the repositories that are not declared.
    expect(listed(`${storage}/blobs`).filter((it) => it.endsWith("/data"))).toHaveLength(6 * 3);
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
});
