/**
 * The real Renovate. It needs Node.js 24, which comes from conda-forge, so that the tests
 * themselves can run on Node.js 20.
 */
import { copyFileSync, existsSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { condaPackages } from "../../lab/mirror/images/applications/downloads";
import { cacheFolder, packageRoot } from "../../lab/paths";
import { withFileLock } from "../../lab/toolchain/file-lock";
import { run } from "../../lab/twin/run";

const version = "44.121.2";
const folder = join(cacheFolder(), `renovate-${version}`);
const node = join(folder, "usr/local/bin/node");

const preset = join(packageRoot(), "stacks/renovate.json");

function ensureRenovate(): Promise<void> {
  return withFileLock(`${folder}.lock`, async () => {
    if (existsSync(folder)) return;
    const fresh = `${folder}.new`;
    const list = join(packageRoot(), "test/support/node-24.txt");
    await condaPackages(list).fetch(list, fresh);
    const options = ["--ignore-scripts", "--no-audit", "--no-fund", "--omit=optional"];
    await run("npm", ["install", "--prefix", fresh, ...options, `renovate@${version}`], {
      timeoutSeconds: 1200,
    });
    renameSync(fresh, folder);
  });
}

/** A pull request. */
export interface Branch {
  /** The edited texts, by path. */
  readonly files: Readonly<Record<string, string>>;
  /** What runs after these edits, to be committed with them. */
  readonly commands: readonly string[];
}

/**
 * Copies the preset into a project as the manual says, and runs Renovate on its local platform.
 * @param settings those of whoever runs the bot
 * @returns its pull requests, by the name of their branch
 */
export async function renovate(project: string, settings: object): Promise<Record<string, Branch>> {
  await ensureRenovate();
  copyFileSync(preset, join(project, "renovate.json"));
  const work = mkdtempSync(join(tmpdir(), "croft-renovate-"));
  const reportPath = join(work, "report.json");
  const config = { platform: "local", baseDir: work, reportType: "file", reportPath, ...settings };
  const env = { RENOVATE_CONFIG: JSON.stringify(config), PATH: process.env["PATH"], HOME: work };
  const program = join(folder, "node_modules/renovate");
  try {
    const options = { cwd: project, timeoutSeconds: 600 };
    const lookup = await run(node, [join(program, "dist/renovate.js")], { ...options, env });
    console.log(lookup.stdout);
    const script = join(packageRoot(), "dist/test/support/renovate-branches.js");
    const quiet = { ...options, env: { LOG_LEVEL: "fatal" } };
    const { stdout } = await run(node, [script, program, reportPath], quiet);
    return JSON.parse(stdout) as Record<string, Branch>;
  } finally {
    rmSync(work, { recursive: true });
  }
}
