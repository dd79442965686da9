import type { HostAccess } from "#provider/access";
import type { RunOptions, Session } from "#provider/kind";
import { rows } from "#provider/text";
import type { Lease } from "./lease";
import { runSent } from "./package";
import { unlimitedSeconds } from "./watchdog";

export interface Named {
  readonly release: string;
  readonly namespace: string;
}

/**
 * Why a workload is stopped. Only a person's next command or `pulumi up` starts one that a command
 * has stopped. @see unfinished.ts
 */
export type StopReason = "backup" | "upgrade" | "restart" | "command";

/** The arguments and results of the steps in croft_lifecycle/steps.py. */
export interface Steps {
  acquire: [{ operation: string; process: string; dead: string }, Lease | null];
  renew: [object, null];
  free: [{ operation: string; outcome: "succeeded" | "failed" | "stalled" }, null];
  volumes: [object, Record<string, string | null>];
  other_owners: [object, Record<string, string>];
  claim_mounts: [object, [claim: string, mountPath: string][]];
  stopped_for: [object, StopReason[]];
  stop: [{ volumes: readonly string[] }, boolean];
  begin_stop: [object, null];
  start: [{ reasons: readonly StopReason[] }, null];
  restart: [{ seconds: number }, boolean];
  await_ready: [{ seconds: number }, string[]];
  back_up: [{ settings: string; upgrade: UpgradeBackup }, null];
  run_in_container: [{ pod: string; container: string; script: string }, string | null];
}

/** The class `Upgrade` of croft_lifecycle/last_pass.py. */
interface UpgradeBackup {
  readonly is_retry: boolean;
  readonly recorded: string;
  readonly needs_running: boolean;
  readonly converts?: boolean;
  readonly staying: readonly string[];
}

export interface StepRequest<Step extends keyof Steps = keyof Steps> extends Named {
  readonly step: Step;
  readonly arguments: Steps[Step][0];
  /** Of the Lease. @default absent: the step changes nothing */
  readonly holder?: string;
  /** @default none */
  readonly offlineNodes?: readonly string[];
}

/** The exit code of a step whose operation has lost its Lease. */
export const leaseLostCode = 76;

/**
 * Runs a step on a control plane. Each has its own timeouts.
 * @param prelude shell text that prepares its environment
 */
export async function runStep<Step extends keyof Steps>(
  session: Session,
  access: HostAccess,
  request: StepRequest<Step>,
  { prelude = "", ...options }: Pick<RunOptions, "onProgress"> & { prelude?: string } = {},
): Promise<Steps[Step][1]> {
  const { stdout } = await session.run(
    access,
    { text: prelude + runSent("step") },
    {
      ...options,
      stdin: JSON.stringify(request),
      plainStdin: true,
      timeoutSeconds: unlimitedSeconds,
    },
  );
  return JSON.parse(rows(stdout).at(-1)!) as Steps[Step][1];
}
