import { expect } from "vitest";
import type { Hazard } from "#commands/status/hazards/hazards";
import type { LabSite } from "./site";

/** What needs a person, according to `croft status --json`. */
export async function attention(site: LabSite): Promise<readonly Hazard[]> {
  const args = ["dist/program/croft.js", "status", "--stack", "lab", "--json"];
  const { code, stdout, stderr } = await site.run("node", args);
  if (!stdout.startsWith("{")) throw new Error(`status: exit ${code}\n${stdout}\n${stderr}`);
  return (JSON.parse(stdout) as { attention: Hazard[] }).attention;
}

/** The first command that an advice quotes. */
export function commandIn(advice: string): string {
  const command = /`(.+?)`/.exec(advice)?.[1];
  if (command === undefined) throw new Error(`no command in: ${advice}`);
  return command;
}

/**
 * Silences all alerts for a year, finds that, and follows the advice. For a lab that gate monitors.
 */
export async function forgottenSilence(site: LabSite): Promise<void> {
  const amtool = "amtool --alertmanager.url=http://10.66.0.10:9093 silence";
  const add = async (matcher: string) =>
    (await site.on("gate", `${amtool} add '${matcher}' -d 365d -a test -c forgotten`)).trim();
  const isSilence = ({ problem }: Hazard) => problem.startsWith("a silence covers");
  try {
    await add("alertname=TooHot");
    const id = await add("alertname=~.+");
    const all = await attention(site);
    const advice = all.filter(isSilence).map((hazard) => hazard.advice);
    expect(advice, JSON.stringify(all)).toEqual([expect.stringContaining(id)]);
    await site.on("gate", commandIn(advice[0]!));
    expect((await attention(site)).filter(isSilence)).toEqual([]);
  } finally {
    await site.on("gate", `${amtool} query -q | xargs -r ${amtool} expire`);
  }
}
