import { copyFileSync, existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { run } from "../twin/run";

/**
 * A substitute with this name replaces its entire package. Any other replaces the file of its name,
 * or is added.
 */
const packageStub = "absent.go";

/**
 * Paths of the substitutes below a module's folder, each in a folder named after the package that
 * it belongs to.
 */
export function substitutesOf(module: string): string[] {
  const folder = join(module, "absent");
  // A test in a virtual machine names the module whose upstream code it is about.
  if (!existsSync(folder) || basename(module) === process.env["CROFT_TEST_UNCHANGED"]) return [];
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return files.filter((file) => file.endsWith(".go")).sort();
}

/**
 * Copies a module with those dependencies that have substitutes, and puts the substitutes in place.
 * A binary's clients for clouds can be half of what there is to compile. Go's own `-overlay`
 * refuses to replace files of its module cache.
 * @param into an empty folder
 */
export async function withSubstitutes(
  module: string,
  into: string,
  go: string,
  env: NodeJS.ProcessEnv,
): Promise<void> {
  for (const file of readdirSync(module).filter((name) => /^go\.(mod|sum)$|\.go$/.test(name)))
    copyFileSync(join(module, file), join(into, file));
  const files = substitutesOf(module);
  const packages = [...new Set(files.map((file) => dirname(file)))];
  const format =
    "{{if .Dir}}{{.ImportPath}} {{.Module.Path}} {{.Module.Dir}}{{else}}missing: {{.Error}}{{end}}";
  // This downloads them as well. With -e, a package may have an error that its substitute removes.
  const list = ["list", "-e", "-find", "-f", format, ...packages];
  const { stdout } = await run(go, list, { cwd: module, env, timeoutSeconds: 900 });
  const missing = /^missing: ([^]*)/m.exec(stdout)?.[1];
  if (missing !== undefined) throw new Error(`finding the packages of ${module}: ${missing}`);
  for (const line of stdout.trim().split("\n")) {
    const [name = "", dependency = "", ...source] = line.split(" ");
    const copy = join(into, "modules", dependency);
    if (!existsSync(copy)) {
      mkdirSync(dirname(copy), { recursive: true });
      // Go's module cache is read-only.
      await run("cp", ["-r", "--no-preserve=mode", source.join(" "), copy]);
      const replace = `-replace=${dependency}=./${relative(into, copy)}`;
      await run(go, ["mod", "edit", replace], { cwd: into, env });
    }
    const target = join(copy, relative(dependency, name));
    const own = files.filter((file) => dirname(file) === name);
    if (own.some((file) => basename(file) === packageStub))
      for (const file of readdirSync(target).filter((other) => other.endsWith(".go")))
        rmSync(join(target, file));
    for (const file of own)
      copyFileSync(join(module, "absent", file), join(target, basename(file)));
  }
}
