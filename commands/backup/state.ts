import { planBackups, stateBackupPlan } from "../../components/backups";
import { accessOf } from "../../provider/access";
import { archiveScript, TIMEOUT_SECONDS } from "../../components/lifecycle/data";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";
import { lastUpOf } from "../stack-state";
import { authenticate } from "../state-authentication";
import type { Stack } from "./stack";

const KEEP = archiveScript("keep_state");

/** Opens the connection ahead of `backUpState`, which reports a failure. */
export async function connectToStateHost({ site, session }: SiteContext): Promise<void> {
  const host = stateBackupPlan(planBackups(site))?.host;
  if (host) await session.probe(accessOf(host), { text: ":" }).catch(() => undefined);
}

/**
 * Saves a stack's state to the backup repository of one host.
 * @param failedAfter for a run that has failed: the `lastUpOf` the state that it began with
 * @throws UsageError
 */
export async function backUpState(
  { name, state, settings, inventory, project, keys, passphrase }: Stack,
  { site, session, say }: SiteContext,
  failedAfter?: string,
): Promise<boolean> {
  const plan = stateBackupPlan(planBackups(site));
  if (plan === undefined)
    throw new UsageError(`${name} has no backups: its inventory has no \`backups\` section`);
  const last_up = lastUpOf(state);
  if (last_up === "")
    throw new UsageError(`the backups of ${name} are not set up yet; run \`npx croft up\` first`);
  const { host, repository } = plan;
  const { daily, weekly, monthly } = site.backups!.keep;
  // As `keep_state` writes them.
  const files = new Map([
    ["state.json", Buffer.from(state)],
    [`Pulumi.${name}.yaml`, Buffer.from(settings)],
    ["inventory.yaml", Buffer.from(inventory)],
    ["project.tar", project],
    ["ssh-keys", Buffer.from(keys.join("\n"))],
  ]);
  const origin = { time: new Date().toISOString(), isOfFailedRun: failedAfter !== undefined };
  const vars = {
    proof: passphrase === undefined ? "" : await authenticate(files, origin, passphrase),
    ...{ repository, stack: name, settings, inventory, last_up, keys: keys.join("\n") },
    failed_after: failedAfter === undefined ? "" : failedAfter || "nothing",
    ...{ daily: String(daily), weekly: String(weekly), monthly: String(monthly) },
  };
  // The secrets in it are encrypted.
  const stdin = `${project.toString("base64")}\n${state}`;
  const options = { stdin, plainStdin: true, timeoutSeconds: TIMEOUT_SECONDS };
  await session.run(accessOf(host), { text: KEEP, vars }, options);
  say(
    failedAfter === undefined
      ? `The state of ${name} is in the backups of ${host.name}.`
      : `The state of this failed run is in the backups of ${host.name}, beside the last good one.`,
  );
  return true;
}
