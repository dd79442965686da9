/**
 * Prints the branches that Renovate would push, which its local platform stops short of making. It
 * runs on Node.js 24 in the project, and passes the report of such a run to Renovate's own code.
 * Arguments: Renovate's folder, and the report's path.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Branch } from "./renovate";

interface Upgrade {
  readonly packageFile: string;
}

interface PlannedBranch {
  readonly branchName: string;
  readonly upgrades: readonly Upgrade[];
  readonly postUpgradeTasks: { readonly commands: readonly string[] };
}

/** What is used of its modules. */
interface Internals {
  GlobalConfig: { set(config: object): void };
  init(): Promise<void>;
  getConfig(): object;
  branchifyUpgrades(config: object, packageFiles: object): Promise<{ branches: PlannedBranch[] }>;
  doAutoReplace(upgrade: Upgrade, content: string, reusesBranch: boolean): Promise<string>;
}

const [folder = "", reportFile = ""] = process.argv.slice(2);
const load = (path: string) => import(join(folder, `dist/${path}.js`)) as Promise<Internals>;
const readJson = (path: string) => JSON.parse(readFileSync(path, "utf8")) as object;

async function editsOf({ upgrades }: PlannedBranch): Promise<Record<string, string>> {
  const { doAutoReplace } = await load("workers/repository/update/branch/auto-replace");
  const files: Record<string, string> = {};
  for (const upgrade of upgrades) {
    const { packageFile } = upgrade;
    const original = readFileSync(packageFile, "utf8");
    files[packageFile] = await doAutoReplace(upgrade, files[packageFile] ?? original, false);
    writeFileSync(packageFile, original);
  }
  return files;
}

async function main(): Promise<void> {
  await (await load("logger/index")).init();
  (await load("config/global")).GlobalConfig.set({ localDir: process.cwd() });
  const defaults = (await load("config/defaults")).getConfig();
  // The default would look into the history of a clone.
  const state = { semanticCommits: "disabled", errors: [], warnings: [] };
  const config = { ...defaults, ...readJson("renovate.json"), ...state };
  const report = readJson(reportFile) as { repositories: { local: { packageFiles: object } } };
  const { branchifyUpgrades } = await load("workers/repository/updates/branchify");
  const planned = await branchifyUpgrades(config, report.repositories.local.packageFiles);
  const branches: Record<string, Branch> = {};
  for (const branch of planned.branches)
    branches[branch.branchName] = {
      files: await editsOf(branch),
      commands: branch.postUpgradeTasks.commands,
    };
  console.log(JSON.stringify(branches));
}

void main();
