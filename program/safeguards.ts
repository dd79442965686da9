import * as pulumi from "@pulumi/pulumi";
import { projectFolder } from "../inventory/project";
import { replacingVariable, unfinishedReplacement } from "../inventory/replacement";
import { refuseEarlyEnd } from "./early-end";
import { dropDebugMessages } from "./sdk-patches";

/**
 * Keeps keys out of the engine's log, keeps the engine from deleting what an interrupted program
 * has not declared, and keeps releases from starting before `croft host replace` has brought back
 * their data. Call it once, before the first resource.
 * @throws RunError
 */
export function applySafeguards(): void {
  dropDebugMessages();
  // The first version with hooks for errors.
  pulumi.output(pulumi.requirePulumiVersion(">=3.218.0"));
  refuseEarlyEnd();
  refuseUnfinishedReplacement();
  refuseSkippedCheckpoints();
}

function refuseUnfinishedReplacement(): void {
  const refusal = unfinishedReplacement(projectFolder(process.cwd()), pulumi.getStack());
  if (refusal && !process.env[replacingVariable]) throw new pulumi.RunError(refusal);
}

/** The hosts' owner and the backup of the state are read from what the engine has saved so far. */
function refuseSkippedCheckpoints(): void {
  if (/^(1|true)$/i.test(process.env["PULUMI_SKIP_CHECKPOINTS"] ?? ""))
    throw new pulumi.RunError(
      "Croft needs the state during a run, to claim the hosts and to back it up; unset PULUMI_SKIP_CHECKPOINTS",
    );
}
