import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isUsableState, passphrase as passphraseFile } from "../../components/backups/live/places";
import { planBackups, stateBackupPlan } from "../../components/backups/plan";
import { accessOf } from "../../provider/access";
import {
  archiveScript,
  chosen,
  parseArchives,
  TIMEOUT_SECONDS,
} from "../../components/lifecycle/data/archives";
import { openRepository, readerVars } from "../../components/lifecycle/data/readers";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";
import { readCopiedState } from "./copy";
import type { RestoreArgs } from "./restore";

const LIST = archiveScript("list_states");
const FETCH = archiveScript("fetch_state");

/**
 * Writes a stack's state into a folder of the project, and prints how to import it. Needs nothing from the state: the host
 * may have been reinstalled, as long as the folder with the backups or their copy survived.
 * @throws UsageError
 */
export async function restoreState(
  { stack, at, fromCopy }: Pick<RestoreArgs, "stack" | "at" | "fromCopy">,
  context: SiteContext,
  project: string,
): Promise<boolean> {
  const { say } = context;
  const { archive, files } = await (fromCopy ? readCopiedState : readState)(stack, at, context);
  const folder = join("restored", stack);
  mkdirSync(join(project, folder), { recursive: true, mode: 0o700 });
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(project, folder, name), text, { mode: 0o600 });
  say(`The state of ${archive.time} is in ${folder}, with its settings and its inventory.`);
  say("These commands put it into use, and ask for the stack's own passphrase:");
  const settings = `Pulumi.${stack}.yaml`;
  const own = join(project, settings);
  if (!existsSync(own)) say(`  cp ${folder}/${settings} .`);
  else if (readFileSync(own, "utf8") !== files[settings])
    say(`  cp ${folder}/${settings} .   # yours differs: compare them first`);
  say(`  pulumi stack select --create ${stack}`);
  say(`  pulumi stack import --file ${folder}/state.json`);
  say("  npx croft preview");
  return true;
}

async function readState(stack: string, at: string | undefined, context: SiteContext) {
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
  const vars = { stack, passphrase: passphrase ?? "" };
  const [listed, by] = await openRepository(plan, context, (more) =>
    run(LIST, { ...vars, ...more }),
  );
  const states = parseArchives(listed.stdout).filter(({ name }) => isUsableState(name));
  const archive = chosen("the state", states, at);
  const files = (await run(FETCH, { ...vars, ...readerVars(by), archive: archive.name })).facts;
  return { archive, files };
}
