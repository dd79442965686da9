import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  isUsableState,
  passphrase as passphraseFile,
} from "../../components/data/backups/live/places";
import { planBackups, stateBackupPlan } from "../../components/data/backups/plan";
import {
  archiveScript,
  parseArchives,
  TIMEOUT_SECONDS,
} from "../../components/data/recovery/archives";
import { openRepository, readerVars } from "../../components/data/recovery/readers";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";
import { openCopiedStates } from "./copy";
import type { RestoreArgs } from "./restore";
import { chooseState, type StateSource, timeOf } from "./saved-state";

const LIST = archiveScript("list_states");
const FETCH = archiveScript("fetch_state");

/**
 * Writes a stack's state into a folder of the project, and prints how to import it. Needs nothing
 * from the state: the host may have been reinstalled, as long as the folder with the backups or
 * their copy survived.
 * @returns false if the state does not match its proof
 * @throws UsageError
 */
export async function restoreState(
  { stack, at, fromCopy }: Pick<RestoreArgs, "stack" | "at" | "fromCopy">,
  context: CommandContext & SiteContext,
): Promise<boolean> {
  const { project, say } = context;
  const source = await (fromCopy ? openCopiedStates : openStates)(stack, context);
  const saved = await chooseState(source, at, context);
  if (saved.stack !== stack)
    throw new UsageError(
      `the state of ${timeOf(saved)} is of the stack ${saved.stack}; --at takes an earlier one`,
    );
  const { files, verified, isMismatch } = saved;
  const folder = join("restored", stack);
  const settings = `Pulumi.${stack}.yaml`;
  mkdirSync(join(project, folder), { recursive: true, mode: 0o700 });
  for (const name of ["state.json", settings, "inventory.yaml"])
    writeFileSync(join(project, folder, name), files.get(name)!, { mode: 0o600 });
  say(
    `The ${verified ? "verified " : ""}state of ${timeOf(saved)} is in ${folder}, with its settings and its inventory.`,
  );
  if (!verified) say("Any host can have written these files, so read them first.");
  say("These commands put it into use, and ask for the stack's own passphrase:");
  const own = join(project, settings);
  if (!existsSync(own)) say(`  cp ${folder}/${settings} .`);
  else if (!readFileSync(own).equals(files.get(settings)!))
    say(`  cp ${folder}/${settings} .   # yours differs: compare them first`);
  say(`  pulumi stack select --create ${stack}`);
  say(`  pulumi stack import --file ${folder}/state.json`);
  say("  npx croft preview");
  return !isMismatch;
}

async function openStates(stack: string, context: SiteContext): Promise<StateSource> {
  const { site, session, askSecretly } = context;
  const plan = stateBackupPlan(planBackups(site));
  if (plan === undefined)
    throw new UsageError(`${stack} has no backups: its inventory has no \`backups\` section`);
  const { host } = plan;
  const run = (text: string, vars = {}) =>
    session.run(accessOf(host), { text, vars }, { timeoutSeconds: TIMEOUT_SECONDS });

  const { facts } = await run(`[ -f ${passphraseFile} ] || fact reinstalled yes`);
  if (facts["reinstalled"] !== undefined && askSecretly === undefined)
    throw new UsageError(`${host.name} has no passphrase for its backups; run this in a terminal`);
  const passphrase = facts["reinstalled"] && (await askSecretly!("Passphrase of the backups: "));
  const vars = { passphrase: passphrase ?? "" };
  const [listed, by] = await openRepository(plan, context, (more) =>
    run(LIST, { ...vars, ...more }),
  );
  const states = parseArchives(listed.stdout)
    .filter(({ name }) => isUsableState(name))
    .map((archive) => ({
      ...archive,
      place: plan.repository,
      download: async () =>
        (await run(FETCH, { ...vars, ...readerVars(by), archive: archive.name })).stdout,
    }));
  return { states, backupPassphrase: vars.passphrase };
}
