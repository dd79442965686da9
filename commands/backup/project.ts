/** The files of the project that go into the backup of the state. */
import { existsSync, lstatSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { create } from "tar";
import { ContextError, readContext } from "../../components/addons/builds/live/context";
import { size } from "../../components/common/units";
import type { Build } from "../../components/releases/schema/build";
import { declaredInventory, includedBy } from "../../inventory/include/files";
import { dependenciesOf } from "../../inventory/project";
import { replacementFile, unfinishedReplacement } from "../../inventory/replacement";
import type { Site } from "../../inventory/site";
import { valueAt } from "../../inventory/source";

/** Every `up` sends them, and the host unpacks them in memory. */
const maxBytes = 32 * 2 ** 20;

const settings = [
  "Pulumi.yaml",
  "package.json",
  "package-lock.json",
  "tsconfig.json",
  ".gitignore",
];
const generated = /(^|\/)(node_modules|\.git|\.state|\.lab)(\/|$)/;
const code = /\.[cm]?[jt]s$/;

/**
 * Something that the project needs, and that is saved either whole or not at all. Paths are
 * absolute.
 */
interface Item {
  readonly path: string;
  readonly entries: readonly string[];
}

export interface ProjectFiles {
  /** Relative to the project. Only Croft's package may be outside it. */
  readonly paths: readonly string[];
  /** A sentence for each item that is left out. */
  readonly omissions: readonly string[];
}

/** What the stack needs, beside its inventory and its configuration. */
export function findProjectFiles(project: string, stack: string, site: Site): ProjectFiles {
  const at = (path: string) => resolve(project, path);
  const isInside = (path: string) => path === project || path.startsWith(`${project}/`);
  const whole = (path: string): Item => {
    const real = existsSync(path) ? realpathSync(path) : "";
    return {
      path,
      entries: [path, real].every(isInside) ? [...new Set([path, ...entriesAt(real)])] : [],
    };
  };
  const inventory = declaredInventory(project, stack);
  const packages = Object.entries(dependenciesOf(project))
    .filter(([, source]) => source.startsWith("file:"))
    .map(([name, source]): Item => {
      const path = at(source.slice("file:".length));
      return name === "croft" && isFile(path) ? { path, entries: [path] } : whole(path);
    });
  // Without it, a recovered project would start the releases of a new host before their data are
  // back.
  const journal = unfinishedReplacement(project, stack) ? [replacementFile(stack)] : [];
  const items = [
    ...[...settings, ...journal, site.artifacts.lock]
      .map(at)
      .filter(existsSync)
      .filter(isInside)
      .map(whole),
    ...packages,
    ...ownFiles(project, stack).map(whole),
    ...site.releases.flatMap(({ name, chart, manifests, programs = [] }) => {
      const valuesFiles = (valueAt(inventory, ["releases", name, "valuesFiles"]) ?? []) as string[];
      return [
        ...[manifests ?? chart ?? [], valuesFiles].flat().map(at).map(whole),
        ...programs.flatMap(({ build }) => (build ? contextOf(build, project) : [])),
      ].map((item) => (item.entries.every(isInside) ? item : { ...item, entries: [] }));
    }),
  ];
  const [saved, omissions] = [new Set<string>(), new Set<string>()];
  // The smallest first, so that one large item displaces no others.
  for (const { path, entries } of items.sort((a, b) => bytesOf(a.entries) - bytesOf(b.entries))) {
    const omit = (reason: string) => omissions.add(`${relative(project, path) || "."} ${reason}`);
    if (!existsSync(path)) omit("does not exist");
    else if (entries.length === 0) omit("is outside the project, or cannot be read");
    else if (bytesOf([...new Set([...saved, ...entries])]) > maxBytes)
      omit(
        `is too large: it has ${size(bytesOf(entries))}, and the limit for all files is ${size(maxBytes)}`,
      );
    else for (const entry of entries) saved.add(entry);
  }
  return {
    paths: [...saved].map((path) => relative(project, path) || ".").sort(),
    omissions: [...omissions],
  };
}

/** @returns a tar archive, in which a file from outside the project is at the top level */
export function packProject(project: string, paths: readonly string[]): Promise<Buffer> {
  const onWriteEntry = (entry: { path: string }) => {
    if (entry.path.startsWith("./../")) entry.path = basename(entry.path);
  };
  const options = {
    cwd: project,
    noDirRecurse: true,
    portable: true,
    preservePaths: true,
    onWriteEntry,
  };
  // To node-tar, a path that begins with "@" is an archive to include.
  return buffer(
    create(
      options,
      paths.map((path) => `./${path}`),
    ),
  );
}

const isFile = (path: string) => existsSync(path) && statSync(path).isFile();

const bytesOf = (paths: readonly string[]) =>
  paths.reduce((sum, path) => sum + lstatSync(path).size, 0);

function entriesAt(path: string): string[] {
  const names = lstatSync(path).isDirectory() ? readdirSync(path) : [];
  return [
    path,
    ...names.filter((name) => !generated.test(name)).flatMap((name) => entriesAt(join(path, name))),
  ];
}

/** Without what its .dockerignore excludes. */
function contextOf(build: Build, project: string): Item {
  const path = resolve(project, build.context);
  const own = [
    build.dockerfile,
    `${build.dockerfile}.dockerignore`,
    ".dockerignore",
    ".containerignore",
  ];
  try {
    const sent = readContext(build, project).entries.map((entry) => join(path, entry.path));
    return {
      path,
      entries: [
        ...new Set([...own.map((name) => resolve(path, name)).filter(existsSync), ...sent]),
      ],
    };
  } catch (error) {
    if (error instanceof ContextError) return { path, entries: [] };
    throw error;
  }
}

/**
 * The Pulumi program with its test, the inventory's includes, and the modules and files of the
 * project that a string in such code names. In a clone of Croft, the program is not the user's.
 */
function ownFiles(project: string, stack: string): string[] {
  const program =
    "croft" in dependenciesOf(project) ? ["index.js", "index.ts", "index.test.ts"] : [];
  const found = new Set(
    [...program, ...includedBy(project, stack)].map((name) => join(project, name)).filter(isFile),
  );
  // The loop also visits what it adds.
  for (const file of found) {
    if (!code.test(file) || !isFile(file)) continue;
    for (const [, , text] of readFileSync(file, "utf8").matchAll(
      /(["'`])([\w@ ./-]*[./][\w@ ./-]*)\1/g,
    )) {
      const stem = resolve(dirname(file), text!).replace(code, "");
      const modules = [".ts", ".js", ".json", "/index.ts", "/index.js"].map(
        (ending) => stem + ending,
      );
      for (const path of [resolve(project, text!), resolve(dirname(file), text!), ...modules])
        if (
          path.startsWith(`${project}/`) &&
          !generated.test(relative(project, path)) &&
          existsSync(path)
        )
          found.add(path);
    }
  }
  return [...found];
}
