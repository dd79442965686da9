import { randomUUID } from "node:crypto";
import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { poll } from "#provider/poll";
import { RemoteError, UnreachableError } from "#provider/ssh/errors";
import { readyControlPlane } from "../../kubernetes/live/membership/members";
import { describeOrigin, isAbandoned, operationOf, refuseIfRunsPulumi, thisProcess } from "./lease";
import { leaseLostCode, type Named, runStep, type Steps } from "./steps";
import { hasStalled } from "./watchdog";

const renewSeconds = 15;
/**
 * After this long without a renewal, as when a laptop has slept, nothing is changed before the next
 * one. The Lease lasts 90 s.
 */
const trustSeconds = 45;

export interface OperationArgs extends Named {
  readonly name: "upgrade" | "restore" | "rollback" | "move" | "import" | "drill" | "restart";
  readonly session: Session;
  /** The control planes, and one of them that is ready. */
  readonly members: readonly HostAccess[];
  readonly access: HostAccess;
  readonly say: (line: string) => void;
  /** @default none */
  readonly offlineNodes?: readonly string[];
  /**
   * The holder of a Lease that the command around this `pulumi up` has, and will free.
   * @default absent: none
   */
  readonly inherited?: string | undefined;
}

const held = new Set<string>();

/** The holders of the Leases that this process has. */
export const heldLeases = (): string[] => [...held];

/**
 * Work on a release that the workstation leads. From `begin` to `end`, it has the release's
 * exclusive Lease.
 */
export class Operation {
  readonly holder: string;
  /** Changes no host once the Lease is lost, and cancels what is running then. */
  readonly session: Session;
  private readonly lost = new AbortController();
  private access: HostAccess;
  private renewedAt = 0;
  private renewal: Promise<void> | undefined;
  private timer: NodeJS.Timeout | undefined;

  private constructor(private readonly args: OperationArgs) {
    const { session, release, inherited } = args;
    this.holder = inherited ?? `${release}/${randomUUID()}`;
    this.access = args.access;
    const signal = AbortSignal.any([session.signal, this.lost.signal]);
    this.session = {
      signal,
      progress: (text, level) => session.progress(text, level),
      probe: (access, script) => session.probe(access, script),
      run: async (access, script, options) => {
        this.lost.signal.throwIfAborted();
        if (Date.now() - this.renewedAt > trustSeconds * 1000) await this.renew();
        return session.run(access, script, { signal, ...options }).catch((error: unknown) => {
          throw this.lost.signal.reason ?? error;
        });
      },
    };
  }

  /**
   * Waits for the Lease without a timeout: a holder that stalls gives up by itself, and the Lease
   * of a dead one expires.
   */
  static async begin(args: OperationArgs): Promise<Operation> {
    const operation = new Operation(args);
    if (args.inherited !== undefined) await operation.renew();
    else {
      await operation.acquire();
      operation.keepRenewing();
    }
    return operation;
  }

  get isInherited(): boolean {
    return this.args.inherited !== undefined;
  }

  /** Runs a step on a control plane. One that changes the release checks the Lease there. */
  async step<Step extends keyof Steps>(step: Step, given: Steps[Step][0]): Promise<Steps[Step][1]> {
    const { session, members, release, namespace, offlineNodes = [] } = this.args;
    const request = {
      release,
      namespace,
      offlineNodes,
      holder: this.holder,
      step,
      arguments: given,
    };
    try {
      return await runStep(session, this.access, request);
    } catch (error) {
      if (!(error instanceof UnreachableError) || members.length === 1) throw error;
      this.access = await readyControlPlane(session, members);
      return runStep(session, this.access, request);
    }
  }

  /** Does the work, and ends the operation. */
  async complete<T>(work: () => Promise<T>): Promise<T> {
    const result = await work().catch((error: unknown) => this.fail(error));
    await this.end("succeeded");
    return result;
  }

  /** Ends the operation, and throws the error. */
  async fail(error: unknown): Promise<never> {
    await this.end(hasStalled(error) ? "stalled" : "failed");
    throw error;
  }

  async end(outcome: Steps["free"][0]["outcome"]): Promise<void> {
    if (this.isInherited) return;
    const { name, release, say } = this.args;
    this.stopRenewing();
    await Promise.allSettled([this.renewal]);
    await this.step("free", { operation: name, outcome }).catch(({ message }: Error) =>
      say(`The Lease of ${release} could not be freed, and expires by itself: ${message}`),
    );
  }

  private async acquire(): Promise<void> {
    const { session, name, release, say } = this.args;
    let shown = "";
    const attempt = async (dead = ""): Promise<true | undefined> => {
      this.renewedAt = Date.now();
      const other = await this.step("acquire", { operation: name, process: thisProcess(), dead });
      if (other === null) return true;
      if (isAbandoned(other)) return attempt(other.spec.holderIdentity);
      if (name === "upgrade") refuseIfRunsPulumi(release, other);
      const line = `Waiting for another operation on ${release}: ${operationOf(other)}${describeOrigin(other)}.`;
      if (line !== shown) say((shown = line));
      return undefined;
    };
    await poll(session, Infinity, attempt, 2);
  }

  private keepRenewing(): void {
    const { release, say } = this.args;
    held.add(this.holder);
    const report = ({ message }: Error) => {
      if (!this.session.signal.aborted) say(`The Lease of ${release} was not renewed: ${message}`);
    };
    const renew = () => void (this.renewal ?? this.renew().catch(report));
    this.timer = setInterval(renew, renewSeconds * 1000).unref();
  }

  private stopRenewing(): void {
    clearInterval(this.timer);
    held.delete(this.holder);
  }

  private renew(): Promise<void> {
    const begun = Date.now();
    return (this.renewal ??= this.step("renew", {})
      .then(
        () => void (this.renewedAt = begun),
        (error: unknown) => {
          if (error instanceof RemoteError && error.code === leaseLostCode) {
            this.stopRenewing();
            this.lost.abort(error);
          }
          throw error;
        },
      )
      .finally(() => (this.renewal = undefined)));
  }
}
