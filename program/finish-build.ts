import { chmodSync, copyFileSync, existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeBundle } from "./bundle";

/** Folders whose modules read scripts that stand beside them. */
const withScripts = ["components", "provider", "commands"];

/**
 * What the compiler leaves undone: adds the scripts to a build, makes the CLI executable, and
 * removes what no source stands behind any more, since the provider takes every folder that it
 * finds for a kind. All other files stay as they are, because runs and labs work from the build
 * meanwhile.
 * @param project folder with the sources, and the build in `dist`
 */
export function finishBuild(project: string): void {
  const within = (folder: string) =>
    existsSync(join(project, folder))
      ? readdirSync(join(project, folder), { recursive: true, encoding: "utf8" })
      : [];
  for (const file of within("dist")) {
    const source = file.replace(/\.js(\.map)?$/, ".ts");
    const generated = source !== file || /\.(sh|py)$/.test(file);
    if (generated && !existsSync(join(project, source)))
      rmSync(join(project, "dist", file), { force: true });
  }
  for (const folder of withScripts)
    for (const file of within(folder).filter((name) => /\.(sh|py)$/.test(name))) {
      const copy = join(project, "dist", folder, file);
      mkdirSync(dirname(copy), { recursive: true });
      copyFileSync(join(project, folder, file), copy);
    }
  // npx sets this mode only when it first links a checkout, and a later build into an empty folder
  // would lose it.
  chmodSync(join(project, "dist/program/croft.js"), 0o755);
}

if (require.main === module) {
  finishBuild(process.cwd());
  void makeBundle();
}
