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
    if (action === "list" && option("--format").includes("{bpath"))
      return printing(
        "drwx------\t1\t0\t0\t2026-01-01T00:00:00\t2026-01-01T00:00:00\t'd'\t''\thealthy",
      );
    if (action === "list") {
      const lines = files.flatMap(([path, text]) =>
        option("--format").startsWith("{type}")
          ? [`d 0 '${dirname(path)}'`, `- ${text.length} '${path}'`]
          : `${text.length} ${path}`,
      );
      return printing([...new Set(lines)].join("\n"));
    }
    if (action === "rename") archive.name = rest[0]!;
    else
      for (const [path, text] of files.filter(([path]) =>
        readFileSync(option("--patterns-from"), "utf8").includes(`pp:${dirname(path)}\n`),
      )) {
        mkdirSync(join(folder, "data"), { recursive: true });
        writeFileSync(join(folder, path.slice(path.indexOf("/"))), text);
      }
    return "";
  }
}
