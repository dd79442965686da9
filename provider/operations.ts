import { accessesIn, AddressBook } from "./address-book";
import type { OperationCall } from "./grpc/handlers";
import type { Properties } from "./kind";
import { HostSession } from "./ssh/host-session";
import { Outages } from "./ssh/outages";
import { Pool } from "./ssh/pool";
import { Probes } from "./ssh/probes";
import { trace } from "./trace";

type Change = "create" | "update" | "delete";

/** Runs the work of one request with a session on the hosts: applies timeouts, writes traces and explains failures. */
export class Operations {
  private readonly probes: Probes;
  private readonly outages: Outages;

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

  /** For bookkeeping outside any step, which has no row to report on and must not hold up the run. */
  unattended<T>(work: (session: HostSession) => Promise<T>): Promise<T> {
    const signal = AbortSignal.timeout(60_000);
    return work(
      new HostSession(this.pool, this.probes, {
        waitForHost: false,
        signal,
        progress: () => undefined,
      }),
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
