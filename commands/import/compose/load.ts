import { basename, dirname, join, relative, resolve } from "node:path";
import { isRemoteContext } from "#components/releases/schema/build";
import { type Note, shortList } from "../notes";
import { type ReadPath, refusal, textOf } from "./files";
import { asPath, below, merged, rebasedFile, withExtended } from "./merge";
import { noServices, type Parsed, parseFile } from "./parse";
import type { ComposeFile } from "./service";
import { gapsIn, interpolate, parseEnv, type Variables } from "./variables";

/**
 * A Compose file with its variables interpolated, and with `include`, `extends` and the override
 * file merged in.
 */
export interface Project extends Pick<Parsed, "file" | "fault"> {
  /** Empty if Compose would use the folder's name. */
  readonly name: string;
  readonly variables: Variables;
  /** The variables for one service. An included file has an .env of its own. */
  readonly variablesFor: (service: string) => Variables;
  /** Notes for the user about the file in general. */
  readonly notes: readonly Note[];
  /** Takes paths as they are written in the Compose file. */
  readonly readPath: ReadPath;
}

/** @param envFile replaces the .env next to the Compose file @throws UsageError */
export function loadProject(path: string, readPath: ReadPath, envFile?: string): Project {
  const folder = dirname(path);
  const usual = join(folder, ".env");
  const override = path.replace(/(\.ya?ml)?$/, ".override$1");
  const overrides = readPath(override) ? [override] : [];
  const loader = new Loader(folder, readPath);
  const file = loader.load([
    { paths: [path, ...overrides], folder, envFiles: envFile === undefined ? [] : [envFile] },
  ]);
  const main = loader.files[0]!;
  if (Object.keys(file.services).length === 0)
    throw refusal([main.fault(["services"], noServices)]);
  const having = (service: unknown) =>
    loader.files.filter((file) => Object.hasOwn(file.file.services, String(service)));
  return {
    name: (main.variables.get("COMPOSE_PROJECT_NAME") || file.name) ?? "",
    file,
    variables: main.variables,
    variablesFor: (service) => new Map(having(service).flatMap((parsed) => [...parsed.variables])),
    notes: [
      ...overrides.map((override) => ({
        text: `${basename(override)} is merged into it, as Compose does`,
        breaks: false,
      })),
      ...[...loader.gaps].map(([why, names]) => ({
        text: `no value for ${shortList(names)}: ${why}`,
        breaks: true,
      })),
    ],
    readPath: (written) => {
      const place = below(folder, written);
      return readPath(resolve(place) === resolve(usual) ? (envFile ?? usual) : place);
    },
    fault: (at, reason) => (having(at[1])[0] ?? main).fault(at, reason),
  };
}

/**
 * The main file with its override file, or one entry of `include`. All paths are the workstation's.
 */
interface Part {
  /** Each overrides those before it. */
  readonly paths: readonly string[];
  /** What the paths in these files are relative to. */
  readonly folder: string;
  /** If there are none, the folder's .env applies. */
  readonly envFiles: readonly string[];
}

/** @see docs.docker.com/reference/compose-file/include */
class Loader {
  /** Each comes before those that it includes. */
  readonly files: (Parsed & { readonly variables: Variables })[] = [];
  /** The names of unset variables, by the reason. */
  readonly gaps = new Map<string, string[]>();

  constructor(
    private readonly root: string,
    private readonly readPath: ReadPath,
  ) {}

  /** @param chain the part to load, after all those that include it */
  load(chain: readonly Part[]): ComposeFile {
    const { paths, folder } = chain.at(-1)!;
    const variables = this.variablesOf(chain);
    const envFiles = chain.flatMap((part) => this.envFilesOf(part));
    const why =
      envFiles.length > 0 ? `not in ${shortList(envFiles)}` : `${join(folder, ".env")} is missing`;
    const read = (path: string) =>
      parseFile(path, textOf(path, this.readPath(path)), (text) => {
        const filled = interpolate(text, variables);
        for (const name of gapsIn(filled))
          this.gaps.set(why, [...(this.gaps.get(why) ?? []), name]);
        return filled;
      });
    const files = paths.map(read).map((parsed) => {
      this.files.push({ ...parsed, variables });
      return this.includedBy(parsed, chain).reduce(
        (own, included) => {
          const both = merged(included, own);
          // Its own services stay first, since the first of equally likely ones becomes the web
          // app.
          return { ...both, services: { ...own.services, ...both.services } };
        },
        withExtended(parsed, read),
      );
    });
    return files.reduce((base, over) => merged(base, over));
  }

  private includedBy({ file, fault }: Parsed, chain: readonly Part[]): ComposeFile[] {
    const here = (path: string) => below(chain.at(-1)!.folder, path);
    const open = chain.map(({ paths }) => paths.map((path) => resolve(path)).join());
    return (file.include ?? []).map(({ path, project_directory, env_file = [] }, index) => {
      const refused = (reason: string) => refusal([fault(["include", index], reason)]);
      if (path.some(isRemoteContext))
        throw refused("is a URL; download the file, and write its path");
      const paths = path.map(here);
      const missing = paths.find((path) => !this.readPath(path));
      if (missing) throw refused(`${missing} does not exist; copy it from the old machine`);
      if (open.includes(paths.map((path) => resolve(path)).join()))
        throw refused("is circular; remove it");
      const folder = project_directory ?? dirname(path[0]!);
      const part = { paths, folder: here(folder), envFiles: env_file.map(here) };
      return rebasedFile(this.load([...chain, part]), folder);
    });
  }

  private envFilesOf({ folder, envFiles }: Part): readonly string[] {
    const usual = join(folder, ".env");
    // A folder of that name is a virtual environment of Python.
    return envFiles.length === 0 && this.readPath(usual)?.isFolder === false ? [usual] : envFiles;
  }

  /**
   * Those of an including file win. The workstation's environment is ignored: it is not the old
   * machine's.
   */
  private variablesOf(chain: readonly Part[]): Variables {
    // These two refer to paths on the old machine, where Compose ran in the main file's folder.
    const places = new Map([
      ["HOME", "~"],
      ["PWD", asPath(relative(chain.at(-1)!.folder, this.root) || ".")],
    ]);
    const written = chain.reduce<Variables>((outer, part) => {
      const texts = this.envFilesOf(part).map((file) => textOf(file, this.readPath(file)));
      const own = texts.reduce<Variables>(
        (before, text) =>
          new Map([...before, ...parseEnv(text, new Map([...places, ...before]), outer)]),
        new Map(),
      );
      return new Map([...own, ...outer]);
    }, new Map());
    return new Map([...places, ...written]);
  }
}
