import { execFileSync } from "node:child_process";

/** Installs the package of the checkout in the current directory in a folder, as built. */
export function installPackage(folder: string): void {
  const pack = ["pack", "--silent", "--ignore-scripts", "--pack-destination", folder];
  const tarball = execFileSync("npm", pack, { encoding: "utf8" }).trim().split("\n").at(-1)!;
  // Without their scripts, @pulumi's packages do not try to download plugins that the lab has.
  execFileSync("npm", ["install", "--ignore-scripts", `./${tarball}`], { cwd: folder });
}
