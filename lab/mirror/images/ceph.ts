import { createHash } from "node:crypto";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { cacheFolder, packageRoot } from "../../paths";
import type { Progress } from "../../progress";
import { debianSources, expirySetting } from "../../twin/debian-sources";
import { type DebianRelease, expiryHooks } from "../../twin/recipe";
import { run } from "../../twin/run";
import { searchPath, writeLayout } from "./layout";

/** What an image of one release series of Ceph is made of. */
interface Source {
  /** The Debian release that has this series. */
  readonly release: DebianRelease;
  /** Debian's packages beside those of Ceph itself. */
  readonly packages: readonly string[];
  /**
   * Python modules that the manager needs and this release lacks, with their hashes, for pip.
   * @default none
   */
  readonly modules?: string;
  /**
   * A script next to this file that every Python interpreter of the manager runs at startup.
   * @default none
   */
  readonly start?: string;
}

/** The series that new sites get, and an earlier one, from which a lab's site is upgraded. */
const sources: Readonly<Record<string, Source>> = {
  "18.2": {
    release: "trixie",
    packages: ["ceph-volume", "python3-asyncssh", "python3-cffi"],
    modules: "ceph-modules.txt",
    start: "type-versions.py",
  },
  "20.2": {
    release: "forky",
    packages: ["ceph-volume", "python3-asyncssh", "python3-cffi"],
    start: "python-executable.py",
  },
};

/** "20.2" of "20.2.4". */
const seriesOf = (version: string): string => version.split(".", 2).join(".");

/** Whether the lab can build some patch release of this version's series. */
export const isBuildable = (version: string): boolean => seriesOf(version) in sources;

function sourceOf(version: string): Source {
  const source = sources[seriesOf(version)];
  if (source === undefined) throw new Error(`no Debian release is known to have Ceph ${version}`);
  return source;
}

/** The part of upstream's image that cephadm uses. */
const packages = [
  "ceph-common",
  "ceph-fuse",
  "ceph-mds",
  "ceph-mgr",
  "ceph-mgr-cephadm",
  "ceph-mon",
  "ceph-osd",
  "hostname",
  "lvm2",
  "openssh-client",
  "radosgw",
  "sudo",
  "udev",
];

const rootfsArguments = (source: Source): string[] => [
  "--variant=minbase",
  `--include=${[...packages, ...source.packages].join(",")}`,
  `--aptopt=APT::Install-Recommends "false"`,
  ...["man", "doc", "locale"].map((n) => `--dpkgopt=path-exclude=/usr/share/${n}/*`),
  // Upstream's image has this folder. cephadm mounts the host's only if a daemon of the cluster has
  // run there before; on any other host, ceph-osd --mkfs would abort.
  '--customize-hook=chroot "$1" install -d -o ceph -g ceph -m 0770 /run/ceph',
  "--skip=cleanup/run",
];

/**
 * The modules replace Debian's own in place. Elsewhere in the search path they would not be found
 * first, since the manager orders it differently from Python.
 */
const moduleTarget = "usr/lib/python3/dist-packages";

const beside = (file: string): string => join(packageRoot(), "lab", "mirror", "images", file);

interface CephRecipe {
  /** Hash of the image's recipe, twelve hex digits. */
  readonly hash: string;
  readonly release: DebianRelease;
}

/** @param version one that the lab has */
export function cephRecipe(version: string): CephRecipe {
  const source = sourceOf(version);
  const texts = [source.modules, source.start].flatMap((n) =>
    n === undefined ? [] : [readFileSync(beside(n), "utf8")],
  );
  const recipe = JSON.stringify([source.release, rootfsArguments(source), moduleTarget, ...texts]);
  const hash = createHash("sha256").update(recipe).digest("hex").slice(0, 12);
  return { hash, release: source.release };
}

export interface CephBuild {
  /** The patch release that Debian had when the image was built. */
  readonly version: string;
  /** An OCI layout folder, for `crane push`. */
  readonly layout: string;
}

/**
 * A substitute for quay.io/ceph/ceph, built from Debian's packages of the same release series, for
 * workstations that cannot reach that registry. Built once per recipe (about a minute) and cached.
 *
 * @throws Error if Debian has another series of Ceph by now, or a tool fails
 */
export async function buildCephImage(wanted: string, progress: Progress): Promise<CephBuild> {
  const source = sourceOf(wanted);
  const { hash, release } = cephRecipe(wanted);
  const folder = join(cacheFolder(), "images");
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(folder)) {
    const version = new RegExp(`^ceph-([0-9.]+)-${hash}$`).exec(name)?.[1];
    if (version !== undefined) return { version, layout: join(folder, name) };
  }
  const work = mkdtempSync(join(folder, "ceph-"));
  try {
    progress(`ceph image: installing Ceph on Debian ${release} (about a minute)`);
    const rootfs = join(work, "rootfs.tar");
    // No part of the recipe, since it leaves no trace in the image.
    const args = [...rootfsArguments(source), ...expiryHooks(await expirySetting())];
    await run("mmdebstrap", [...args, release, rootfs, "-"], {
      input: debianSources(release),
      timeoutSeconds: 1200,
    });
    const status = await run("tar", ["-xOf", rootfs, "./var/lib/dpkg/status"]);
    const version = installedCeph(status.stdout, wanted);
    const layout = join(folder, `ceph-${version}-${hash}`);
    progress("ceph image: adding the Python modules of the manager");
    const modules = await pythonLayer(work, source);
    progress("ceph image: writing the layout");
    await writeLayout(layout, [rootfs, modules], {
      architecture: "amd64",
      env: [searchPath, "LC_ALL=C.UTF-8"],
      cmd: ["/bin/bash"],
      // cephadm refuses an image without this label.
      labels: { ceph: "True", version },
    });
    return { version, layout };
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/**
 * The cephadm executable of the same series, which Debian ships as one file (a Python zipapp).
 * @returns its bytes
 */
export async function cephadmExecutable(version: string, progress: Progress): Promise<Buffer> {
  const { layout } = await buildCephImage(version, progress);
  const blobs = join(layout, "blobs", "sha256");
  const index = JSON.parse(readFileSync(join(layout, "index.json"), "utf8")) as Manifests;
  const manifest = JSON.parse(
    readFileSync(join(blobs, hex(index.manifests[0]?.digest)), "utf8"),
  ) as Layers;
  const rootfs = join(blobs, hex(manifest.layers[0]?.digest));
  const work = mkdtempSync(join(cacheFolder(), "images", "cephadm-"));
  try {
    await run("tar", ["-xf", rootfs, "-C", work, "./usr/sbin/cephadm"]);
    return forAnyPython(readFileSync(join(work, "usr", "sbin", "cephadm")));
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/**
 * The shebang may name a Python that the hosts lack. It keeps its length, since the archive after
 * it has offsets.
 */
export function forAnyPython(executable: Buffer): Buffer {
  const text = executable
    .toString("latin1")
    .replace(/^#!\/usr\/bin\/python3\.\d+/, (line) => "#!/usr/bin/python3".padEnd(line.length));
  return Buffer.from(text, "latin1");
}

interface Manifests {
  readonly manifests: readonly { readonly digest: string }[];
}
interface Layers {
  readonly layers: readonly { readonly digest: string }[];
}

function hex(digest: string | undefined): string {
  if (digest === undefined) throw new Error("the layout of the ceph image is incomplete");
  return digest.replace("sha256:", "");
}

/**
 * The version of Ceph in an image.
 * @param status text of its /var/lib/dpkg/status
 * @throws Error if it is of another series than the wanted version, for which the recipe was
 * written
 */
export function installedCeph(status: string, wanted: string): string {
  const found = /^Package: ceph-common\n(?:.+\n)*?Version: ([0-9.]+)/m.exec(status)?.[1];
  if (found !== undefined && seriesOf(found) === seriesOf(wanted)) return found;
  throw new Error(
    `Debian ${sourceOf(wanted).release} has Ceph ${found} by now, and no longer ${seriesOf(wanted)}; ` +
      "connect to the internet, so that the lab can copy the official image",
  );
}

/**
 * Our own Python modules for the manager. pip checks their hashes. Unpacking them is enough, since
 * they work with any Python from 3.6 on.
 */
async function addModules(modules: string, downloads: string, target: string): Promise<void> {
  await run(
    "python3",
    [
      ...["-m", "pip", "download", "--quiet", "--disable-pip-version-check", "--no-deps"],
      ...["--require-hashes", "--python-version=3.13"],
      ...["--implementation=cp", "--abi=abi3"],
      ...["--platform=manylinux_2_28_x86_64", "--platform=manylinux_2_17_x86_64"],
      ...["--dest", downloads, "--requirement", beside(modules)],
    ],
    { timeoutSeconds: 120 },
  );
  for (const file of readdirSync(downloads).sort())
    await run("python3", ["-m", "zipfile", "-e", join(downloads, file), target]);
  // An opaque whiteout hides what lower layers have in the same directory.
  for (const folder of readdirSync(target)) writeFileSync(join(target, folder, ".wh..wh..opq"), "");
}

async function pythonLayer(work: string, { modules, start }: Source): Promise<string> {
  const tree = join(work, "tree");
  const target = join(tree, moduleTarget);
  mkdirSync(target, { recursive: true });
  if (modules !== undefined) await addModules(modules, join(work, "modules"), target);
  if (start !== undefined) {
    copyFileSync(beside(start), join(target, "croft_start.py"));
    writeFileSync(join(target, "croft-start.pth"), "import croft_start\n");
  }
  const tar = join(work, "modules.tar");
  const stable = ["--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--mtime=@0"];
  await run("tar", [...stable, "-cf", tar, "-C", tree, "usr"]);
  return tar;
}
