/**
 * The process that the Pulumi program starts with each update. When the run has ended, it backs up
 * the state and the project, and records the run on the hosts. If the program dies without a word,
 * the run has failed.
 */
import { once } from "node:events";
import { connect } from "node:net";
import { projectFolder } from "../../inventory/project";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import type { Session } from "../../provider/kind";
import { missedRun, nextRecord, type OwnRun } from "../../provider/ownership/older-state";
import {
  accessOfMachine,
  isForeign,
  machinesIn,
  type RecordedHost,
} from "../../provider/ownership/owner";
import { readRecord, writeRecord } from "../../provider/ownership/record";
import { exportDuringRun, parseState, type StackState } from "../../provider/stack-state";
import { exportedPassphrase, type Workspace } from "../pulumi-cli";
import type { Dialogue } from "../run";
import { withSession } from "../site";
import { type Report, reportVariable } from "./report";
import { readProject, signerOf, type StackProject } from "./stack";
import { backUpState, hasBackups } from "./state";

/** The program's first message. */
export interface RunStart extends OwnRun {
  readonly site: Site;
  readonly stateKey: string | undefined;
}

/** Its second one. */
export type RunEnd = "succeeded";

type Context = Workspace & Dialogue;

/** @returns false if the site has backups, and the state is not in them */
async function followRun(
  run: RunStart,
  ended: Promise<boolean>,
  context: Context,
): Promise<boolean> {
  const { stack, site } = run;
  // While the run goes on, and with the files that it has read.
  const preparing = site.backups && prepare(run, context);
  preparing?.catch(() => undefined);
  const hasSucceeded = await ended;
  try {
    const exported = await exportDuringRun(stack);
    const state = parseState(exported);
    // As after a first run that was refused, or a `destroy --run-program`.
    if (machinesIn(state).length === 0) return true;
    return await withSession(context.env, async (session) => {
      const hosts = await askHosts(site, state, session);
      if (hosts.some((host) => isForeign(state, host, context.env))) return true;
      const former = { ...state, time: run.formerStateTime };
      const hasDiverged = hosts.some((host) => missedRun(former, host) !== undefined);
      // Only a run that succeeds makes an older state the site's own.
      if (hasSucceeded || !hasDiverged) await recordRun(run, state, hosts, session, context);
      if (preparing === undefined || !(hasSucceeded || hasBackups(site, state))) return true;
      const outcome = hasDiverged ? "diverged" : hasSucceeded ? "succeeded" : "failed";
      const saved = { ...(await preparing), state: exported };
      return backUpState(saved, { ...context, site, session }, outcome);
    });
  } catch (error) {
    const { message } = error as Error;
    context.say(
      hasSucceeded
        ? `The changes are applied, but the state is not backed up: ${message}\n` +
            `Remove the cause, and run \`pulumi up\` or \`${command("backup", `state --stack ${stack}`)}\`.`
        : `The state of this failed run is not backed up: ${message}`,
    );
    return false;
  }
}

async function prepare(
  { stack, site, stateKey }: RunStart,
  context: Context,
): Promise<StackProject> {
  // The engine has decrypted the stack's secrets with this passphrase, so it is the right one.
  const secrets = { passphrase: exportedPassphrase(context), stateKey };
  const [project, signer] = await Promise.all([
    readProject(stack, { ...context, site }),
    signerOf(stack, secrets, context),
  ]);
  return { ...project, signer };
}

/** The state's hosts that answer. The run itself has reported the others. */
async function askHosts(site: Site, state: StackState, session: Session): Promise<RecordedHost[]> {
  const names = machinesIn(state).map((machine) => accessOfMachine(machine).host);
  const answers = await Promise.allSettled(
    site.hosts
      .filter(({ name }) => names.includes(name))
      .map(accessOf)
      .map(async (access) => ({ access, record: await readRecord(session, access) })),
  );
  return answers.flatMap((answer) => (answer.status === "fulfilled" ? [answer.value] : []));
}

async function recordRun(
  run: RunStart,
  state: StackState,
  hosts: readonly RecordedHost[],
  session: Session,
  { say }: Dialogue,
): Promise<void> {
  // A targeted run may have left out a host that is reinstalled.
  const used = hosts.filter(({ record }) => record.isInUse || record.text !== "");
  await Promise.all(
    used.map((host) =>
      writeRecord(session, host.access, host.record, nextRecord(run, state, host)).catch(
        ({ message }: Error) => say(`warning: this run is not recorded on ${message.trim()}`),
      ),
    ),
  );
}

async function main(): Promise<void> {
  // The engine may be gone, and the backup is worth finishing all the same.
  process.stdout.on("error", () => undefined);
  const ended = new Promise<boolean>((resolve) => {
    process.on("message", (message) => message === "succeeded" && resolve(true));
    process.on("disconnect", () => resolve(false));
  });
  const address = process.env[reportVariable];
  const toCommand = address ? connect(address).on("error", () => undefined) : undefined;
  // Without a first message, nothing keeps this process alive.
  toCommand?.unref();
  const [run] = (await once(process, "message")) as [RunStart];
  const lines: string[] = [];
  const say = (line: string) => void lines.push(line);
  const context = { project: projectFolder(process.cwd()), env: process.env, say };
  const report: Report = { isBackedUp: await followRun(run, ended, context), lines };
  if (toCommand) toCommand.ref().end(JSON.stringify(report));
  else {
    for (const line of lines) process.stdout.write(`${line}\n`);
    process.exitCode = Number(!report.isBackedUp);
  }
  if (process.connected) process.disconnect();
}

void main();
