import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { failing, printing } from "./simulated-cluster";

interface Archive {
  name: string;
  readonly comment: string;
  /** Texts by path. */
  readonly files: Readonly<Record<string, string>>;
}

/**
 * The commands of Borg that the lifecycle uses, on flat folders of text files. The real one takes
 * too long for hundreds of operations.
 */
export class SimulatedBorg {
  archives: Archive[] = [];

  /** @returns shell text */
  run([action, ...args]: readonly string[], folder: string): string {
    const option = (name: string) => (args.includes(name) ? args[args.indexOf(name) + 1]! : "");
    const at = args.findIndex((argument) => argument.includes("::"));
    const [name, rest] = [args[at]?.split("::")[1], args.slice(at + 1)];
    if (action === "delete") {
      this.archives = this.archives.filter((archive) => ![name, ...rest].includes(archive.name));
      return "";
    }
    if (option("--format") === "{comment}")
      return printing(
        this.archives.find((archive) => archive.name === option("--glob-archives"))!.comment,
      );
    if (name === undefined) {
      const archives = this.archives.map((archive) => ({
        name: archive.name,
        start: archive.name.split("@")[2],
      }));
      return action === "list" ? printing({ archives, repository: { id: "0123abcd" } }) : "";
    }
    const archive = this.archives.find((archive) => archive.name === name);
    if (action === "create") {
      if (archive) return failing(`Archive ${name} already exists`, 2);
      const paths = rest.flatMap((path) =>
        readdirSync(join(folder, path)).map((file) => join(path, file)),
      );
      const files = Object.fromEntries(
        paths.map((path) => [path, readFileSync(join(folder, path), "utf8")]),
      );
      this.archives.push({ name, comment: option("--comment"), files });
      return printing({ archive: { stats: { nfiles: paths.length, original_size: 0 } } });
    }
    if (archive === undefined) return failing(`Archive ${name} does not exist`, 2);
    const files = Object.entries(archive.files);
    if (action === "info")
      return printing({
        archives: [{ comment: archive.comment, stats: { nfiles: files.length, original_size: 0 } }],
      });
    if (action === "list" && option("--format").includes("{bpath")) {
      const root = args.find((argument) => argument.startsWith("pp:"))!.slice("pp:".length);
      const entries = files
        .filter(([path]) => dirname(path) === root)
        .map(([path, text]) => entryLine("-rw-------", text.length, path));
      return printing([entryLine("drwx------", 0, root), ...entries].join("\n"));
    }
    if (action === "list") {
      const lines = files.flatMap(([path, text]) =>
        option("--format").startsWith("{type}")
          ? [`d 0 '${dirname(path)}'`, `- ${text.length} '${path}'`]
          : `${text.length} ${path}`,
      );
      return printing([...new Set(lines)].join("\n"));
    }
    if (action === "rename") archive.name = rest[0]!;
    else extract(files, readFileSync(option("--patterns-from"), "utf8"), folder);
    return "";
  }
}

const time = "2026-01-01T00:00:00";

/** In the format of croft_lifecycle/listing.py. */
const entryLine = (mode: string, size: number, path: string) =>
  [mode, size, 0, 0, time, time, `'${path}'`, "''", "healthy"].join("\t");

/** A pattern names a whole folder, or one entry of it when an interrupted restore continues. */
function extract(files: readonly [string, string][], patterns: string, folder: string): void {
  mkdirSync(join(folder, "data"), { recursive: true });
  for (const [path, text] of files)
    if ([`pp:${dirname(path)}\n`, `pf:${path}\n`].some((pattern) => patterns.includes(pattern)))
      writeFileSync(join(folder, path.slice(path.indexOf("/"))), text);
}
