/** This machine as a builder, through SSH, with the real BuildKit and docker-registry. */
import { execFileSync, spawn } from "node:child_process";
import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { vi } from "vitest";
import { catalogue } from "#artifacts/catalogue";
import { mirrorPath } from "#artifacts/resolve";
import { Upstream } from "#artifacts/upstream";
import { kind as image } from "#components/addons/builds/kinds/built-images/kind";
import type { BuiltImagesInputs } from "#components/addons/builds/kinds/built-images/resource";
import { readContext } from "#components/addons/builds/live/context";
import {
  buildkitFolder,
  registryFolder,
  registryPort,
} from "#components/addons/builds/live/places";
import { renderRegistry } from "#components/addons/builds/render";
import { buildOf } from "#components/releases/schema/build";
import { fillFile, httpFolder } from "#lab/mirror/files";
import { stderrProgress } from "#lab/progress";
import { withFileLock } from "#lab/toolchain/file-lock";
import { cacheLock } from "#lab/toolchain/toolchain";
import { openSession, type Opened } from "../../provider/support/sessions";
import { Sshd } from "../../provider/support/sshd";
import { ensurePackages } from "../../run/setup";
import { afterFile } from "../../support/cleanup";
import { folderWith } from "../../support/contexts";
import { freePorts } from "../../support/free-ports";
import { host } from "../../support/site";

export let sshd: Sshd;
export let opened: Opened;
export let registry: string;
export const onHost = (path: string) => path.replace("/var/lib/croft", join(sshd.folder, "own"));

/** Unpacks the archive of the lab's mirror where only the SSH server sees it. */
async function installBuildkit(): Promise<void> {
  const row = catalogue().find((row) => row.name === "buildkit" && row.architecture === "amd64")!;
  await withFileLock(cacheLock(), () => fillFile(row, new Upstream(), stderrProgress()));
  await opened.session.run(sshd.access("one"), {
    text: 'mkdir -p "$to" && mount -t tmpfs none "$to" && tar -xf "$archive" -C "$to"',
    vars: { to: buildkitFolder, archive: join(httpFolder(), mirrorPath(row)) },
  });
}

/** For `beforeAll`. */
export async function startBuilder(): Promise<void> {
  const packages = {
    sshd: "openssh-server",
    "docker-registry": "docker-registry",
    runc: "runc",
    curl: "curl",
    ip: "iproute2",
  };
  await ensurePackages(packages, stderrProgress());
  mkdirSync("/var/lib/croft", { recursive: true });
  const sees = {
    "/etc/hosts": "127.0.0.1 localhost\n192.0.2.7 nas\n",
    "/etc/resolv.conf": "nameserver 127.0.0.9\n",
  };
  sshd = await Sshd.start({ owns: "/var/lib/croft", sees });
  opened = openSession(sshd);
  await installBuildkit();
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
}

export const repositoryOf = (name: string) => `builds.croft.internal/${name}/app`;
export const tagOf = ({ builders }: BuiltImagesInputs) => builders["one"]!.tags["app"]!;

export function inputsFor(name: string, context: string, more: object = {}): BuiltImagesInputs {
  const build = buildOf({ context, ...more });
  const tag = build.pin ?? readContext(build, "/").tag;
  const builders = { one: { access: sshd.access("one"), tags: { app: tag } } };
  return { release: name, builders, nodes: {}, builds: { app: build }, mirror: "", away: [] };
}

export async function built(name: string, context: string, more: object = {}) {
  const inputs = inputsFor(name, context, more);
  opened.progress.length = 0;
  await image.create(opened.session, inputs);
  return inputs;
}

export const manifestOf = (name: string, tag: string) =>
  fetch(`${registry}/${name}/app/manifests/${tag}`, {
    headers: { accept: "application/vnd.oci.image.manifest.v1+json" },
  });

/** A folder with the image's files, as the registry serves them. */
export async function unpacked(name: string, tag: string): Promise<string> {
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

export const listed = (folder: string, format = "%P") =>
  execFileSync("find", [folder, "-mindepth", "1", "-printf", `${format}\\0`], {
    encoding: "utf8",
  })
    .split("\0")
    .slice(0, -1)
    .sort();

/** A context whose `root` has this machine's shell. */
export function withShell(files: Readonly<Record<string, string>>): string {
  const folder = folderWith(files);
  const libraries = execFileSync("ldd", ["/bin/sh"], { encoding: "utf8" }).match(/\/\S+/g)!;
  for (const path of ["/bin/sh", ...libraries])
    cpSync(path, join(folder, "root", path), { dereference: true });
  return folder;
}
