/**
 * A project's folder with a released version of Croft, which is built from the repository's
 * history.
 */
import { execFileSync } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { versions } from "#artifacts/versions";
import { LabSite } from "./site";

/** @returns a temporary folder with that version and the stack's inventory */
export function releasedProject(commit: string, stack: string): string {
  const project = mkdtempSync(join(tmpdir(), "croft-released-"));
  const shell = (text: string) => execFileSync("bash", ["-o", "pipefail", "-c", text, project]);
  shell(`git archive ${commit} | tar -xC "$0"`);
  pinLabsTraefik(join(project, "artifacts/versions.ts"));
  shell('cd "$0" && npm ci --ignore-scripts && npm run prepare');
  copyInventory(project, stack);
  return project;
}

/** The lab's mirror has only today's Traefik. */
function pinLabsTraefik(file: string): void {
  const pin = `traefik: "${versions.traefik}"`;
  writeFileSync(file, readFileSync(file, "utf8").replace(/traefik: "[\d.]+"/, pin));
}

/** Versions before 0.5.0 do not know `defaults`. */
export function copyInventory(project: string, stack: string): void {
  const inventory = readFileSync(`stacks/${stack}.yaml`, "utf8");
  const schema = readFileSync(join(project, "stacks/schema.json"), "utf8");
  const knowsDefaults = schema.includes('"defaults":');
  const text = knowsDefaults ? inventory : inventory.replace(/^defaults: .*\n/m, "");
  writeFileSync(join(project, `stacks/${stack}.yaml`), text);
}

/**
 * Bare hosts for that project. The released versions do not know the field by which the lab marks
 * an overlay as a twin's.
 */
export async function releasedSite(project: string, stack: string): Promise<LabSite> {
  const site = await LabSite.bare(stack);
  const overlay = site.environment["CROFT_OVERLAY"]!;
  const CROFT_OVERLAY = overlay.replace(/\.yaml$/, "-released.yaml");
  writeFileSync(CROFT_OVERLAY, readFileSync(overlay, "utf8").replace(/^twinNetwork: .*\n/m, ""));
  return site.in(project, { CROFT_OVERLAY });
}

/** Puts this version into that folder, as `git pull` and a build would. */
export function updateCroft(project: string): void {
  rmSync(project, { recursive: true });
  mkdirSync(project);
  for (const path of ["Pulumi.yaml", "package.json", "charts", "dist", "provider", "stacks"])
    cpSync(path, join(project, path), { recursive: true });
  symlinkSync(resolve("node_modules"), join(project, "node_modules"));
}
