/** How a Go binary is described. go-binaries.ts lists those that the lab builds. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../paths";

/** How to build one binary, or several from one module, from pinned Go modules. */
export interface GoBinary {
  /** Name of the cache entry; with a single package also of the file. */
  readonly name: string;
  /** The version that is built, without a leading "v"; see also the module's go.mod. */
  readonly version: string;
  /** Folder with go.mod and go.sum, relative to the project. */
  readonly module: string;
  /**
   * Main packages. With one, the file is called `name`; with several, each file is named after its
   * package.
   */
  readonly packages: readonly string[];
  /**
   * Variables set at link time, by full name: these binaries do not read their version from version
   * control.
   */
  readonly stamps: Readonly<Record<string, string>>;
  /**
   * The binary needs C on amd64. It is still linked statically, so that it runs on any host.
   * @default false
   */
  readonly cgo?: boolean;
  /** The binary is the package's compiled tests. @default false */
  readonly isTest?: boolean;
  /** "module@version" for the lock file. */
  readonly origin: string;
}

export const modules = "lab/toolchain/modules";

/**
 * Name of the folder that pins this version. Folders called NAME-VERSION pin several of one binary,
 * so that a site can be upgraded in the lab.
 * @throws Error for a version that has none
 */
export function pinned(name: string, version: string): string {
  const folders = readdirSync(join(packageRoot(), modules)).filter((f) => f.startsWith(`${name}-`));
  const folder = `${name}-${version}`;
  if (folders.includes(folder)) return folder;
  const others = folders.map((other) => other.slice(name.length + 1)).sort();
  throw new Error(
    `the lab cannot build ${name} ${version}, only ${others.join(", ")}; ` +
      `to add this version, pin it in ${modules}/${folder}`,
  );
}

export function kubernetes(name: string, version: string): GoBinary {
  const [major = "", minor = ""] = version.split(".");
  const at = "k8s.io/component-base/version";
  return {
    name,
    version,
    module: `${modules}/${pinned("kubernetes", version)}`,
    packages: [`k8s.io/kubernetes/cmd/${name}`],
    stamps: {
      [`${at}.gitVersion`]: `v${version}`,
      [`${at}.gitMajor`]: major,
      [`${at}.gitMinor`]: minor,
      [`${at}.gitTreeState`]: "clean",
      // The date is parsed at start, so there must be one; a constant keeps builds reproducible.
      [`${at}.buildDate`]: "1970-01-01T00:00:00Z",
    },
    origin: `k8s.io/kubernetes@v${version}`,
  };
}

/** The version of Kubernetes whose conformance tests the lab builds. */
export const conformanceVersion = "1.36.8";

/** A program of Kubernetes' conformance tests. */
export const conformance = (name: string, path: string): GoBinary => ({
  ...kubernetes(name, conformanceVersion),
  module: `${modules}/conformance`,
  packages: [path],
});

export function simple(
  name: string,
  version: string,
  folder: string,
  module: string,
  path = "",
  stamp?: string,
): GoBinary {
  return {
    name,
    version,
    module: `${modules}/${folder}`,
    packages: [`${module}${path}`],
    stamps: stamp === undefined ? {} : { [stamp]: `v${version}` },
    origin: `${module}@v${version}`,
  };
}
