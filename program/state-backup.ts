/**
 * Has the state and the project backed up when an update ends. commands/backup/after-run.ts does
 * the work.
 */
import { type ChildProcess, fork } from "node:child_process";
import * as pulumi from "@pulumi/pulumi";
import type { RunEnd, RunStart } from "../commands/backup/after-run";
import { hasPassphrase, isPassphraseExported } from "../commands/pulumi-cli";
import { isStateKey, stateKeyPrefix, stateKeySetting } from "../commands/state-authentication";
import type { ComponentFault } from "../components/common/refuse";
import { projectFolder } from "../inventory/project";
import type { Site } from "../inventory/site";
import { savedState } from "../provider/stack-state";
import { FAILED_AND_SAID_SO } from "./early-end";
import { entryFile } from "./from-bundle";
import { whenSucceeded } from "./sdk-patches";

/**
 * Whether the backup after a run could be verified. Pulumi keeps a passphrase to itself that was
 * typed at its prompt.
 */
export function stateKeyFaults({ backups }: Site): ComponentFault[] {
  const workspace = { project: projectFolder(process.cwd()), env: process.env };
  const isNeeded =
    backups !== undefined &&
    pulumi.runtime.getStackResource() !== undefined &&
    hasPassphrase(pulumi.getStack(), workspace) &&
    !isPassphraseExported(process.env);
  if (!isNeeded || isStateKey(configuredStateKey())) return [];
  const reason =
    "there is no key to authenticate the backups of the state with; run " +
    `\`pulumi config set --secret croft:${stateKeySetting}\` with the output of \`echo ${stateKeyPrefix}$(openssl rand -hex 16)\`, ` +
    "or export PULUMI_CONFIG_PASSPHRASE";
  return [{ path: "backups", reason }];
}

const configuredStateKey = () => new pulumi.Config("croft").get(stateKeySetting);

/**
 * Call it once, when the site is declared. The engine kills the program of a failed run, so the
 * backup needs a process of its own. That shares the program's output, for which the language host
 * waits five seconds after a failure. It then finishes unseen.
 */
export function backUpAfterRun(site: Site): void {
  // Under Pulumi's mocks, there is no engine.
  if (pulumi.runtime.isDryRun() || pulumi.runtime.getStackResource() === undefined) return;
  const stack = pulumi.getStack();
  const startedAt = new Date().toISOString();
  const stateKey = configuredStateKey();
  const child = fork(entryFile("after-run"), {
    detached: true,
    execArgv: [],
    serialization: "advanced",
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  const exited = new Promise((resolve) => child.once("exit", resolve));
  child.unref();
  child.channel?.unref();
  const started = savedState(stack).then(
    ({ time }) => send(child, { stack, site, startedAt, formerStateTime: time, stateKey }),
    // The provider needs the state too, and fails the run with this error.
    () => child.disconnect(),
  );
  whenSucceeded(async () => {
    await started;
    child.ref();
    send(child, "succeeded");
    if ((await exited) !== 0) process.exitCode = FAILED_AND_SAID_SO;
  });
}

/** If the process has ended, its exit code tells. */
function send(child: ChildProcess, message: RunStart | RunEnd): void {
  child.send(message, () => undefined);
}
