import { planBackups, stateBackupPlan } from "../../components/data/backups/plan";
import { archiveScript, TIMEOUT_SECONDS } from "../../components/data/recovery/archives";
import type { Site } from "../../inventory/site";
import { accessOf, type HostAccess } from "../../provider/access";
import { identityOf } from "../../provider/ownership/owner";
import { parseState, type StackState } from "../../provider/stack-state";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";
import { authenticate } from "../state-authentication";
import type { Stack } from "./stack";

const KEEP = archiveScript("keep_state");

/**
 * Of the run that has left a state. One has diverged if it began with a state that was older than
 * the site.
 */
export type Outcome = "succeeded" | "failed" | "diverged";

/** Whether a run has set up the repository that takes the state. */
export function hasBackups(site: Site, { resources }: StackState): boolean {
  const host = stateBackupPlan(planBackups(site))?.host.name;
  return resources.some(
    ({ type, inputs }) =>
      type.endsWith(":HostBackup") && (inputs?.["access"] as HostAccess).host === host,
  );
}

/** Saves a stack's state to the backup repository of one host. @throws UsageError */
export async function backUpState(
  { name, state, settings, inventory, project, keys, signer }: Stack,
  { site, session, say }: SiteContext,
  outcome: Outcome = "succeeded",
): Promise<boolean> {
  const plan = stateBackupPlan(planBackups(site));
  if (plan === undefined)
    throw new UsageError(`${name} has no backups: its inventory has no \`backups\` section`);
  const parsed = parseState(state);
  if (!hasBackups(site, parsed))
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
  const origin = { time: new Date().toISOString(), isOfFailedRun: outcome !== "succeeded" };
  const vars = {
    proof: signer === undefined ? "" : authenticate(files, origin, signer),
    ...{ repository, stack: name, settings, inventory, outcome, keys: keys.join("\n") },
    created: new Date(identityOf(parsed)).toISOString(),
    state_time: parsed.time,
    ...{ daily: String(daily), weekly: String(weekly), monthly: String(monthly) },
  };
  // The secrets in it are encrypted.
  const stdin = `${project.toString("base64")}\n${state}`;
  const options = { stdin, plainStdin: true, timeoutSeconds: TIMEOUT_SECONDS };
  await session.run(accessOf(host), { text: KEEP, vars }, options);
  const place = `in the backups of ${host.name}`;
  const messages = {
    succeeded: `The state of ${name} is ${place}.`,
    failed: `The state of this failed run is ${place}, beside the last good one.`,
    diverged:
      `This run began with an older state. Its own is ${place}, but \`recover\` still takes the last good one. ` +
      "To go on with this state, run `pulumi up` again.",
  };
  say(messages[outcome]);
  return true;
}
