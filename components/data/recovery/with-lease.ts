import { withRole } from "#inventory/site";
import { UsageError } from "#inventory/usage-error";
import { accessOf, type HostAccess } from "#provider/access";
import { SshApi } from "../../kubernetes/live/api/ssh";
import { controlPlaneStatuses, readyControlPlane } from "../../kubernetes/live/membership/members";
import { helmSecondsOf } from "../../releases/install/slow-images";
import { reasonsNotReady } from "../../releases/readiness/await-ready";
import { readRecord, unfinishedRollback } from "../../releases/upgrade/record";
import type { Release } from "../../releases/schema";
import type { DataContext } from "../lifecycle/context";
import { Operation, type OperationArgs } from "../lifecycle/operation";
import { type DataChange, noteChange, requireRewritten } from "../lifecycle/unfinished";

interface Command {
  readonly name: OperationArgs["name"];
  readonly stack: string;
}

/** A release whose Lease a command has. */
export class LeasedRelease {
  private isHalfWritten: boolean;

  /**
   * @param operation undefined if there is no cluster yet, and so nothing to stop
   * @param wasStopped whether an earlier command has left it stopped
   */
  constructor(
    readonly command: Command,
    readonly release: Release,
    private readonly operation: Operation | undefined,
    private readonly context: DataContext,
    readonly wasStopped: boolean,
  ) {
    this.isHalfWritten = wasStopped;
  }

  /**
   * Call this before a change that leaves every volume whole at each moment. If the work fails
   * afterwards, the release stays stopped.
   * @throws UsageError if an unfinished command has written to its volumes
   */
  async beginChange(): Promise<void> {
    await requireRewritten(this.release.name, [], this.context);
    this.isHalfWritten = true;
  }

  /**
   * Writes to its volumes. If that fails or is killed, the release stays stopped, and no run starts
   * it until a command has written them again.
   * @throws UsageError if an unfinished command has written to others
   */
  async write(change: DataChange, work: () => Promise<void>): Promise<void> {
    const finish = await noteChange(this.release.name, change, this.context);
    this.isHalfWritten = true;
    await work();
    await finish();
  }

  /**
   * Suspends its jobs, scales it to zero, does the work once its pods are gone, and starts it
   * again. If the command is killed, the release stays stopped, and a preview shows that as drift.
   * @param volumes the names of those that no other pod may use either
   */
  async whileStopped(volumes: readonly string[], work: () => Promise<void>): Promise<void> {
    const { operation } = this;
    const { say } = this.context;
    const { name, namespace, programs } = this.release;
    if (operation === undefined) return work();
    if (programs?.some(({ schedule }) => schedule !== undefined))
      say(
        `Suspending the jobs of ${name}, and waiting for their runs to end. \`npx croft kubectl -- -n ${namespace} get jobs\` lists them.`,
      );
    const begun = Date.now();
    const advice = "until this command has finished";
    const start = () => operation.step("start", { reasons: ["command"] });
    let isStopped: boolean;
    try {
      isStopped = await operation.step("stop", { volumes });
      if (isStopped) say(`${name} is stopped ${advice}.`);
      await work();
    } catch (error) {
      const [started] = await Promise.allSettled(this.isHalfWritten ? [] : [start()]);
      say(
        started?.status === "fulfilled"
          ? `${name} runs on its unchanged data.`
          : `${name} may stay stopped ${advice}.`,
      );
      throw error;
    }
    await start();
    if (isStopped) say(`${name} starts again, after ${Math.round((Date.now() - begun) / 1000)} s.`);
  }

  /** Stops it until `pulumi up` or another command starts it. Its backups fail meanwhile. */
  async stop(): Promise<void> {
    await this.operation?.step("stop", { volumes: [] });
  }

  /** Scales it to zero, and does not wait for pods that may hang. */
  async beginStop(): Promise<void> {
    await this.operation?.step("begin_stop", {});
  }

  /** Starts it after `stop`. */
  async start(): Promise<void> {
    await this.operation?.step("start", { reasons: ["command"] });
  }

  /** Replaces its pods. @throws UsageError if it is not running */
  async restart(): Promise<void> {
    const { name } = this.release;
    if (this.isHalfWritten)
      throw new UsageError(
        `an interrupted restore, move or import has left ${name} stopped, and its data may be half written; run that command again`,
      );
    this.context.say(
      `Restarting ${name}. A container that hangs is killed after its stop timeout.`,
    );
    if (!(await this.operation?.step("restart", { seconds: helmSecondsOf(this.release) })))
      throw new UsageError(
        `${name} has no running workload to restart; \`npx croft up\` starts what the inventory declares`,
      );
  }

  /**
   * @param seconds the timeout; by default the same as a run's
   * @returns undefined once all its pods are ready, or else why they are not
   */
  async awaitReady(seconds?: number): Promise<string | undefined> {
    const { operation, release, context } = this;
    if (operation === undefined) return undefined;
    context.say(`Waiting for ${release.name} to become ready.`);
    const api = new SshApi(operation.session, (await controlPlane(context))!);
    const [reason, ...details] = await reasonsNotReady(api, context.site, release, { seconds });
    for (const line of details) context.say(`  ${line}`);
    return reason;
  }
}

/**
 * Does a command's work with the release's exclusive Lease. The work plans and prepares first, and
 * then calls `whileStopped`.
 * @param work gets a context that changes no host once the Lease is lost
 */
export async function withLease<Context extends DataContext, T>(
  command: Command,
  release: Release,
  context: Context,
  work: (leased: LeasedRelease, context: Context) => Promise<T>,
): Promise<T> {
  const { name, stack } = command;
  const { site, session, say } = context;
  const access = await controlPlane(context);
  if (access === undefined)
    return work(new LeasedRelease(command, release, undefined, context, false), context);
  const named = { release: release.name, namespace: release.namespace };
  const operation = await Operation.begin({
    ...{ ...named, name, session, access, say },
    members: withRole(site, "control-plane").map(accessOf),
    offlineNodes: site.hosts.flatMap((host) => (host.state === "offline" ? host.name : [])),
  });
  return operation.complete(async () => {
    const reasons = await operation.step("stopped_for", {});
    const isHalfWritten = reasons.includes("command");
    if (isHalfWritten && name !== "rollback" && name !== "drill") {
      // Its data and its workloads may be of different versions.
      const record = await readRecord(new SshApi(session, access), named);
      if (record?.restored !== undefined)
        throw new UsageError(unfinishedRollback(release.name, stack));
    }
    // What a killed backup has left must not stay stopped while this command prepares.
    if (reasons.length > 0 && !isHalfWritten) await operation.step("start", { reasons });
    const leasedContext = { ...context, session: operation.session };
    const leased = new LeasedRelease(command, release, operation, leasedContext, isHalfWritten);
    return work(leased, leasedContext);
  });
}

/**
 * Undefined only if every control plane reports that it is in no cluster: pods keep writing while
 * the API is down.
 */
export async function controlPlane({
  site,
  session,
}: DataContext): Promise<HostAccess | undefined> {
  const all = withRole(site, "control-plane").map(accessOf);
  const { found, unreachable } = await controlPlaneStatuses(session, all);
  if (unreachable.length === 0 && !found.some(({ member }) => member)) return undefined;
  return (
    found.find(({ member, ready }) => member && ready)?.access ?? readyControlPlane(session, all)
  );
}
