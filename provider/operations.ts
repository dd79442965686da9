import type { HostAccess } from "./access";
import { accessesIn, AddressBook, stackOf } from "./address-book";
import type { OperationCall } from "./grpc/handlers";
import type { Properties } from "./kind";
import { Ownership } from "./ownership/ownership";
import { HostSession } from "./ssh/host-session";
import { Outages } from "./ssh/outages";
import { Pool } from "./ssh/pool";
import { Probes } from "./ssh/probes";
import { savedState } from "./stack-state";
import { trace } from "./trace";

type Change = "create" | "update" | "delete";

/**
 * Runs the work of one request with a session on the hosts: applies timeouts, writes traces and
 * explains failures.
 */
export class Operations {
  private readonly probes: Probes;
  private readonly outages: Outages;
  /** The engine starts a provider for one stack. */
  private ownership: Ownership | undefined;

  constructor(
    private readonly pool = new Pool(),
    private readonly book = new AddressBook(),
  ) {
    this.probes = new Probes(pool);
    this.outages = new Outages(pool);
  }

  /** Only reads: a host that does not answer fails at once. */
  read<T>(
    call: OperationCall,
    inputs: Properties,
    work: (session: HostSession) => Promise<T>,
  ): Promise<T> {
    return this.perform(call, "read", inputs, false, work);
  }

  /** Waits briefly for a host that is still starting. */
  change<T>(
    call: OperationCall,
    operation: Change,
    inputs: Properties,
    work: (session: HostSession) => Promise<T>,
  ): Promise<T> {
    return this.perform(call, operation, inputs, true, work);
  }

  /** Which hosts the stack of a resource may change. Every session asks it. */
  ownershipOf(urn: string): Ownership {
    const stack = stackOf(urn);
    return (this.ownership ??= new Ownership(stack, () => savedState(stack)));
  }

  /**
   * Waits briefly for a host that is still starting, as the step that follows would.
   * @throws UsageError if one is another stack's
   */
  requireOwn(urn: string, accesses: readonly HostAccess[]): Promise<void> {
    return this.ownershipOf(urn).requireAll(
      { probe: (access, script) => this.probes.ask(access, script, true) },
      accesses,
    );
  }

  close(): Promise<void> {
    return this.pool.close();
  }

  private async perform<T>(
    call: OperationCall,
    operation: Change | "read",
    inputs: Properties,
    waitForHost: boolean,
    work: (session: HostSession) => Promise<T>,
  ): Promise<T> {
    const where = { urn: call.urn, operation, host: hostsOf(inputs) };
    trace({ event: "begin", ...where });
    let failed = true;
    try {
      const session = new HostSession(this.pool, this.probes, {
        waitForHost,
        admit: (reader, access) =>
          this.ownershipOf(call.urn).admit(reader, access, operation === "delete"),
        signal: signalOf(call),
        progress: (text: string, level?: "warning") =>
          level ? call.log(level, text) : call.progress(text),
      });
      const result = await work(session);
      failed = false;
      return result;
    } catch (error) {
      throw await this.outages.explain(error, () => this.book.homeHosts(call.urn));
    } finally {
      trace({ event: "end", ...where, failed });
    }
  }
}

/** One signal for the engine's cancellation and the resource's own timeout. */
function signalOf(call: OperationCall): AbortSignal {
  return call.timeoutSeconds > 0
    ? AbortSignal.any([call.signal, AbortSignal.timeout(call.timeoutSeconds * 1000)])
    : call.signal;
}

function hostsOf(inputs: Properties): string {
  return accessesIn(inputs["access"] ?? inputs)
    .map((access) => access.host)
    .join(" ");
}
