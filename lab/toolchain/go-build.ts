import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statfsSync } from "node:fs";
import { join } from "node:path";
import type { Architecture } from "../../inventory/site";
import { cacheFolder, packageRoot } from "../paths";
import type { Progress } from "../progress";
import { run } from "../twin/run";
import { cacheEntry, knownEntry, type CacheEntry } from "./cache-entry";
import type { GoBinary } from "./go-recipe";
import { sha256OfTexts } from "./hash";
import { substitutesOf, withSubstitutes } from "./substitutes";

/**
 * With less free space than this, Go's build cache is emptied before a build. It grows to 15 GB and
 * can be recreated.
 */
const scarceBytes = 6e9;

/**
 * A build may start without any cache: fetching and compiling the largest binary takes 5 minutes on
 * two slow cores.
 */
const buildSeconds = 1800;

/** All arguments of `go build`. @param output file, or folder with a trailing slash */
function goBuildArguments(binary: GoBinary, output: string): string[] {
  const stamps = Object.entries(binary.stamps).map(([name, value]) => `-X ${name}=${value}`);
  const link = ["-s", "-w", ...stamps, ...(binary.cgo ? ['-extldflags "-static"'] : [])];
  return [
    ...(binary.isTest ? ["test", "-c", "-vet=off"] : ["build"]),
    "-mod=readonly",
    "-buildvcs=false",
    "-trimpath",
    // The linker drops debug information anyway (-s -w); not generating it saves a tenth of the
    // compile time.
    "-gcflags=all=-dwarf=false",
    // With cgo, the C library's resolver and user lookup would need its shared objects at run time.
    ...(binary.cgo ? ["-tags", "netgo,osusergo"] : []),
    "-ldflags",
    link.join(" "),
    "-o",
    output,
    ...binary.packages,
  ];
}

/** The workstation's C compiler is for its own processor. */
const builtFor = (binary: GoBinary, architecture: Architecture): GoBinary =>
  architecture === "amd64" ? binary : { ...binary, cgo: false };

/** Sources that determine the result: the module files, and the code of our own binaries. */
function sourceTexts(folder: string): string[] {
  const own = readdirSync(folder).filter((name) => /^go\.(mod|sum)$|(?<!_test)\.go$/.test(name));
  const substitutes = substitutesOf(folder).map((name) => join("absent", name));
  return [...own.sort(), ...substitutes].flatMap((name) => [
    name,
    readFileSync(join(folder, name), "utf8"),
  ]);
}

function goCommand(): string {
  // The path from Go's installation guide, which is often missing from a login shell's PATH.
  const usual = "/usr/local/go/bin/go";
  const onPath = (process.env["PATH"] ?? "").split(":").some((p) => existsSync(join(p, "go")));
  return onPath || !existsSync(usual) ? "go" : usual;
}

async function trimWhenScarce(progress: Progress): Promise<void> {
  const { bavail, bsize } = statfsSync(cacheFolder());
  if (bavail * bsize > scarceBytes) return;
  progress("little disk space is left: emptying the Go build cache");
  await run(goCommand(), ["clean", "-cache"]);
}

/** Hash of everything a binary is built from. Does not build it. */
export function goBinaryKey(binary: GoBinary, architecture: Architecture): string {
  const shape = JSON.stringify(goBuildArguments(builtFor(binary, architecture), ""));
  return sha256OfTexts(architecture, shape, ...sourceTexts(join(packageRoot(), binary.module)));
}

const entryName = (binary: GoBinary, architecture: Architecture): string =>
  `${binary.name}-${binary.version}-${architecture}`;

/**
 * The files of a Go binary from the cache, if they are intact and built from the current sources.
 */
export function knownGoBinary(
  binary: GoBinary,
  architecture: Architecture,
): Promise<CacheEntry | undefined> {
  return knownEntry(entryName(binary, architecture), goBinaryKey(binary, architecture));
}

const goEnvironment = (): NodeJS.ProcessEnv => ({
  ...process.env,
  // Modules are independent of each other and of any workspace above the checkout.
  GOWORK: "off",
  GOFLAGS: "",
  // A sixth of the compiler's time goes into collecting garbage, though few packages need more
  // memory than this.
  GOGC: "off",
  GOMEMLIMIT: "1GiB",
});

/** @throws Error if Go is missing or older than the binary's go.mod requires */
async function requireGo({ name, module }: GoBinary): Promise<void> {
  const cwd = join(packageRoot(), module);
  try {
    // The cheapest command that reads go.mod, and so compares the versions.
    await run(goCommand(), ["list", "-m"], { cwd, env: goEnvironment() });
  } catch (error) {
    const version = /^go (.*)$/m.exec(readFileSync(join(cwd, "go.mod"), "utf8"))?.[1];
    throw new Error(
      `building ${name} needs Go ${version} or newer; install it from https://go.dev/dl/\n${(error as Error).message}`,
    );
  }
}

/** Downloads the module that a binary is built from. @returns its folder */
export async function goSourceFolder({ module, origin }: GoBinary): Promise<string> {
  const { stdout } = await run(goCommand(), ["mod", "download", "-json", origin], {
    cwd: join(packageRoot(), module),
    env: goEnvironment(),
    timeoutSeconds: buildSeconds,
  });
  return (JSON.parse(stdout) as { Dir: string }).Dir;
}

/**
 * Does nothing if the binary is in the cache.
 * @throws Error if Go is missing or older than its go.mod requires
 */
export async function requireGoFor(binary: GoBinary, architecture: Architecture): Promise<void> {
  if ((await knownGoBinary(binary, architecture)) === undefined) await requireGo(binary);
}

/**
 * The files of a Go binary, from the cache or built now. The caller holds the cache's lock.
 *
 * @throws Error with the end of the compiler's output, or if Go is missing or older than go.mod
 * requires
 */
export async function ensureGoBinary(
  binary: GoBinary,
  architecture: Architecture,
  progress: Progress,
): Promise<CacheEntry> {
  const folder = join(packageRoot(), binary.module);
  const key = goBinaryKey(binary, architecture);
  return cacheEntry(entryName(binary, architecture), key, async (fresh) => {
    await requireGo(binary);
    await trimWhenScarce(progress);
    progress(`building ${binary.name} ${binary.version}`);
    const single = binary.packages.length === 1;
    const output = single ? join(fresh, binary.name) : `${fresh}/`;
    const built = builtFor(binary, architecture);
    const env = {
      ...goEnvironment(),
      CGO_ENABLED: built.cgo ? "1" : "0",
      GOOS: "linux",
      GOARCH: architecture,
    };
    const build = (cwd: string) =>
      run(goCommand(), goBuildArguments(built, output), {
        cwd,
        timeoutSeconds: buildSeconds,
        env,
      });
    if (substitutesOf(folder).length === 0) return void (await build(folder));
    const copy = mkdtempSync(join(cacheFolder(), "module-"));
    try {
      await withSubstitutes(folder, copy, goCommand(), env);
      await build(copy);
    } finally {
      rmSync(copy, { recursive: true, force: true });
    }
  });
}
