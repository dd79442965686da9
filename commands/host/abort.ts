import { releaseNamed } from "../../components/data/recovery/release-named";
import { withLease } from "../../components/data/recovery/with-lease";
import { readyControlPlane } from "../../components/kubernetes/live/membership/members";
import { inventoryStep, replacementFile } from "../../inventory/replacement";
import { withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";
import { Journal } from "./journal";
import { withOffline } from "./plan";
import { answeringAmong } from "./propose";
import { hostScript, meshUnits } from "./script";

export interface AbortArgs {
  readonly stack: string;
  readonly abort: true;
}

/** A control plane that was disabled starts etcd and its API first. */
const API_SECONDS = 300;

/**
 * Puts the former machines back to work, and starts the releases that the replacement has stopped.
 * @throws UsageError
 */
export async function abortReplacement(
  { stack }: AbortArgs,
  context: CommandContext & SiteContext,
): Promise<boolean> {
  const { project, env, session, say } = context;
  const journal = new Journal(project, stack);
  if (!journal.exists) throw new UsageError(`no host of ${stack} is being replaced`);
  const { line, formers, releases, halfWritten, done } = journal.read();
  const isRewritten = formers.some(
    ({ name, hostKey }) =>
      context.site.hosts.find((host) => host.name === name)?.hostKey !== hostKey,
  );
  if (isRewritten || done.includes(inventoryStep))
    throw new UsageError(
      `The inventory names the new machine already. Finish with \`${command("host", `replace ${line} --stack ${stack}`)}\`. ` +
        `To begin again, as with another machine, delete ${replacementFile(stack)} first.`,
    );
  const answering = await answeringAmong(formers, env);
  const silent = formers.filter((host) => !answering.includes(host)).map(({ name }) => name);
  const site = withOffline(context.site, silent);
  const units = site.mesh.carriers.map((carrier) => meshUnits[carrier]);
  for (const host of answering) {
    say(`Enabling the site's services on ${host.name}.`);
    await session.run(accessOf(host), {
      text: hostScript("revive_machine"),
      vars: { mesh_units: units.join(" ") },
    });
  }
  const members = withRole(site, "control-plane").filter(({ state }) => state === "present");
  const stopped = members.length > 0 && done.includes("first copy") ? releases : [];
  if (stopped.length > 0) await readyControlPlane(session, members.map(accessOf), API_SECONDS);
  const problems: string[] = [];
  for (const name of stopped.filter((release) => !halfWritten.includes(release)))
    await withLease(
      { name: "restore", stack },
      releaseNamed(site, name),
      { ...context, site },
      async (leased) => {
        await leased.start();
        const problem = silent.length === 0 && (await leased.awaitReady());
        if (problem) problems.push(`${name}: ${problem}`);
      },
    );
  journal.remove();
  for (const name of silent)
    say(
      `The former ${name} does not answer. If it comes back, \`${command("up")}\` enables its services.`,
    );
  for (const problem of problems) say(problem);
  say(
    "The replacement is given up. The new machine keeps its copies, and another attempt continues on them.",
  );
  return problems.length === 0;
}
