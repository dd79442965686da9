import type { HostAccess } from "./access";
import type { DiffKind, OperationCall } from "./grpc/handlers";
import type { Properties } from "./kind";
import type { OfflineError } from "./ssh/errors";

/** Hosts that the inventory declares offline or stopped: not contacted, and reported once. */
export class OfflineHosts {
  private readonly warned = new Set<string>();

  /**
   * The differences that a run can apply. An offline host cannot be changed, so its differences
   * appear once it is back; a stopped host can only be switched on or off.
   * @param standing the input that says whether the host is on, if there is one
   */
  possible(
    news: Properties,
    differences: ReadonlyMap<string, DiffKind>,
    standing?: string,
  ): ReadonlyMap<string, DiffKind> {
    const access = accessIn(news);
    if (access?.offline !== true) return differences;
    return new Map(
      [...differences].filter(([path]) => access.stopped === true && path === standing),
    );
  }

  /**
   * Whether a new resource only enters the state for now. The first read of its host then finds it
   * missing.
   */
  defers(inputs: Properties, call: OperationCall): boolean {
    const access = accessIn(inputs);
    if (access?.offline !== true || inputs["deferrable"] !== true) return false;
    this.once([access.host], call, "not running, so it gets its new resources once it is back");
    return true;
  }

  /**
   * Refuses work on an offline host already in the preview, which must not promise what the run
   * cannot do.
   * @param sentence describes the work
   * @throws Error if the host is offline
   */
  refuse(inputs: Properties, sentence: () => string): void {
    const access = accessIn(inputs);
    if (access?.offline === true) throw this.waiting(access, sentence());
  }

  /** @param sentence describes the work that the offline host needs */
  waiting({ host, stopped }: Pick<HostAccess, "host" | "stopped">, sentence: string): Error {
    const [state, back] = stopped
      ? ["stopped", "Remove that line"]
      : ["offline", "Switch the host on and remove that line"];
    return new Error(
      `${host} is declared "state: ${state}" in the inventory, so this must wait: ${sentence}. ` +
        `${back}, or leave out the new parts until then`,
    );
  }

  /** One warning per host and run, on the first resource that needs it. */
  warn({ hosts, state }: OfflineError, call: OperationCall): void {
    // A host that is about to be switched on is still stopped, but no longer declared stopped.
    const why = state === "stopped" ? "stopped" : "declared offline";
    this.once(hosts, call, `${why}, so not read; showing the last known state`);
  }

  /**
   * For hosts that were declared offline and then removed from the inventory: what they hold stays
   * there.
   */
  forget(hosts: readonly string[], call: OperationCall): void {
    this.once(
      hosts,
      call,
      "removed from the inventory while offline; what Croft created there stays",
    );
  }

  private once(hosts: readonly string[], call: OperationCall, text: string): void {
    const fresh = hosts.filter((host) => !this.warned.has(`${host} ${text}`));
    if (fresh.length > 0) {
      fresh.forEach((host) => this.warned.add(`${host} ${text}`));
      call.log("warning", `${fresh.join(", ")}: ${text}`);
    }
  }
}

function accessIn(
  inputs: Properties,
): (Partial<HostAccess> & Pick<HostAccess, "host">) | undefined {
  return inputs["access"] as HostAccess | undefined;
}
