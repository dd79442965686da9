import { planBackups, stateBackupPlan } from "../../components/backups/plan";
import { accessOf } from "../../provider/access";
import { archiveScript, TIMEOUT_SECONDS } from "../../components/lifecycle/data/archives";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";
import type { Stack } from "./stack";

const KEEP = archiveScript("keep_state");

/** Saves a stack's state to the backup repository of one host. @throws UsageError */
export async function backUpState(
  { name, state, settings, inventory }: Stack,
  { site, session, say }: SiteContext,
): Promise<boolean> {
  const plan = stateBackupPlan(planBackups(site));
  if (plan === undefined)
    throw new UsageError(`${name} has no backups: its inventory has no \`backups\` section`);
  const last_up = lastUpOf(state);
  if (last_up === "")
    throw new UsageError(`the backups of ${name} are not set up yet; run \`pulumi up\` first`);
  const { host, repository } = plan;
  const { daily, weekly, monthly } = site.backups!.keep;
  const vars = {
    ...{ repository, stack: name, settings, inventory, last_up },
    ...{ daily: String(daily), weekly: String(weekly), monthly: String(monthly) },
  };
  // The secrets in it are encrypted.
  const options = { stdin: state, plainStdin: true, timeoutSeconds: TIMEOUT_SECONDS };
  await session.run(accessOf(host), { text: KEEP, vars }, options);
  say(`The state of ${name} is in the backups of ${host.name}.`);
  return true;
}

/** When the stack's last `up` began, according to its state; "" if that `up` configured no backups. */
function lastUpOf(state: string): string {
  const { deployment } = JSON.parse(state) as {
    deployment: { resources?: { inputs?: { lastUp?: string } }[] | null };
  };
  const times = (deployment.resources ?? []).map(({ inputs }) => inputs?.lastUp ?? "");
  return times.sort().at(-1) ?? "";
}
