import { execFile } from "node:child_process";
import { chmodSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { Upstream } from "../../artifacts/upstream";
import { pluginVersions } from "../../artifacts/versions";
import { type Entry, entryFile } from "../../program/from-bundle";
import type { Progress } from "../progress";
import { kubernetesPluginLauncher } from "./original";
import { packageVersion } from "./package-version";

/** Providers that the Pulumi program uses. */
const PLUGINS = ["command", "kubernetes", "tls"];

/** Where originals come from. */
const RELEASE_SITE = "https://get.pulumi.com/";
const DOWNLOAD_MILLISECONDS = 180_000;

/**
 * The line after the shebang in a stand-in's launcher. Installed stand-ins are recognised by it, so
 * it must not change.
 */
const MARK = "// Croft edition of this plugin";

/**
 * Installs every plugin that the Pulumi program needs: the original if its release site is
 * reachable, or else the project's stand-in. What is installed stays: an original for good, a
 * stand-in until its folder is removed.
 *
 * @param pulumiHome the engine's home, PULUMI_HOME
 * @param pulumi path of the CLI
 */
export async function ensurePlugins(
  pulumiHome: string,
  pulumi: string,
  progress: Progress = () => undefined,
): Promise<void> {
  const upstream = new Upstream();
  const wanted = PLUGINS.flatMap((name) => versionsOf(name).map((version) => ({ name, version })));
  for (const { name, version } of wanted) {
    const kind = installedKind(pulumiHome, name, version);
    if (kind === "original") {
      continue;
    }
    // The suite sets this for new sites only.
    const built = name === "kubernetes" && process.env["CROFT_TEST_KUBERNETES_PLUGIN"];
    if (kind === "none" && built) {
      progress(`plugin ${name} ${version}: installing the lab's build of the original`);
      installLauncher(pulumiHome, name, version, kubernetesPluginLauncher(built));
      continue;
    }
    if (kind === "none") {
      const there = await upstream.answers(RELEASE_SITE);
      if (there && (await installOriginal(pulumiHome, pulumi, name, version))) {
        progress(`plugin ${name} ${version}: installed the original`);
        continue;
      }
      progress(`plugin ${name} ${version}: installing the lab's stand-in`);
    }
    // Even if it is already installed, since the checkout may have moved.
    installStandIn(pulumiHome, name, version);
  }
}

/**
 * The engine installs the plugin of each npm package, even if the program asks for another version.
 */
export const versionsOf = (plugin: string): string[] => [
  packageVersion(`@pulumi/${plugin}`),
  ...(plugin in pluginVersions ? [pluginVersions[plugin]!] : []),
];

/** Installs a stand-in's launcher where the engine looks for the plugin. */
export function installStandIn(pulumiHome: string, name: string, version: string): void {
  const main = entryFile(`${name}-plugin` as Entry);
  const text = `#!/usr/bin/env node\n${MARK}\nrequire(${JSON.stringify(main)});\n`;
  installLauncher(pulumiHome, name, version, text);
}

function installLauncher(pulumiHome: string, name: string, version: string, text: string): void {
  const folder = pluginFolder(pulumiHome, name, version);
  const launcher = join(folder, `pulumi-resource-${name}`);
  if (existsSync(launcher) && readFileSync(launcher, "utf8") === text) {
    return;
  }
  mkdirSync(folder, { recursive: true });
  const temporary = `${launcher}.${process.pid}`;
  writeFileSync(temporary, text);
  chmodSync(temporary, 0o755);
  renameSync(temporary, launcher);
}

function installedKind(
  pulumiHome: string,
  name: string,
  version: string,
): "none" | "stand-in" | "original" {
  const folder = pluginFolder(pulumiHome, name, version);
  const launcher = join(folder, `pulumi-resource-${name}`);
  // The engine leaves this file beside the folder of an unfinished download.
  if (!existsSync(launcher) || existsSync(`${folder}.partial`)) {
    return "none";
  }
  const head = readFileSync(launcher).subarray(0, 200).toString("latin1");
  return head.includes(MARK) ? "stand-in" : "original";
}

function pluginFolder(pulumiHome: string, name: string, version: string): string {
  return join(pulumiHome, "plugins", `resource-${name}-v${version}`);
}

async function installOriginal(
  pulumiHome: string,
  pulumi: string,
  name: string,
  version: string,
): Promise<boolean> {
  try {
    await promisify(execFile)(pulumi, ["plugin", "install", "resource", name, version], {
      env: { ...process.env, PULUMI_HOME: pulumiHome, PULUMI_SKIP_UPDATE_CHECK: "true" },
      timeout: DOWNLOAD_MILLISECONDS,
    });
    return installedKind(pulumiHome, name, version) === "original";
  } catch {
    return false;
  }
}
