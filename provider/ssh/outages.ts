import { command, replaceCommand } from "../../inventory/suggest";
import type { HostAccess } from "../access";
import {
  CredentialsError,
  describeFailure,
  type Failure,
  isSilent,
  AlreadyReportedError,
  UnreachableError,
} from "./errors";
import type { Pool } from "./pool";

/** A stack's hosts that should be on, and that only a power cut takes down all at once. */
export interface HomeHosts {
  readonly stack: string;
  readonly hosts: readonly HostAccess[];
  /** Why the named hosts do not answer, according to other sources such as MaaS. */
  readonly reasons: (silent: readonly string[]) => Promise<readonly string[]>;
}

/**
 * Combines the failures of a run into one error that names every unreachable host. The first
 * resource that fails waits until no connection is being opened and reports all of them; later ones
 * on the same hosts only refer to it. Missing credentials are reported once as well.
 */
export class Outages {
  private readonly reported = new Set<string>();
  private credentialsReported = false;
  private siteOff: Promise<boolean> | undefined;
  private siteOffReported = false;

  constructor(private readonly pool: Pool) {}

  /**
   * The error to show instead of this one; errors that are not about reaching hosts stay as they
   * are.
   * @param homeHosts called if a host does not respond at all
   */
  async explain(error: unknown, homeHosts?: () => Promise<HomeHosts>): Promise<unknown> {
    if (error instanceof CredentialsError) {
      if (this.credentialsReported) return new AlreadyReportedError("cannot log in");
      this.credentialsReported = true;
      return error;
    }
    if (!(error instanceof UnreachableError)) {
      return error;
    }
    await this.pool.settled();
    if (homeHosts !== undefined && error.failures.every(isSilent)) {
      const { stack, hosts } = await homeHosts();
      this.siteOff ??= this.allSilent(hosts);
      if (await this.siteOff) {
        if (this.siteOffReported) return new AlreadyReportedError("the site is switched off");
        this.siteOffReported = true;
        return new Error(
          `No host at home answers: the site is switched off ("${command("power", `on --stack ${stack}`)}" switches it on), ` +
            "or this workstation cannot reach its network. If the machines are lost or have new addresses, see docs/recovery/README.md",
        );
      }
    }
    const failed = new Map<string, Failure>();
    for (const failure of [...error.failures, ...this.pool.failures()]) {
      failed.set(failure.access.host, failure);
    }
    const fresh = [...failed.values()].filter(({ access }) => !this.reported.has(access.host));
    if (fresh.length === 0) {
      const hosts = error.failures.map(({ access }) => access.host);
      return new AlreadyReportedError(`${hosts.join(", ")}: unreachable`);
    }
    fresh.forEach(({ access }) => this.reported.add(access.host));
    const names = fresh.map(({ access }) => access.host);
    const headline = fresh.length === 1 ? "a host is" : `${fresh.length} hosts are`;
    const list = fresh.map((failure) => `  ${describeFailure(failure)}`).join("\n");
    const reasons = (await (await homeHosts?.())?.reasons(names)) ?? [];
    const advice =
      'To continue without a host, declare it "state: offline" in the inventory. If it is lost or reinstalled, keep it in the ' +
      `inventory as it was, and run ${replaceCommand(names[0]!)}.`;
    return new Error([`${headline} unreachable:`, list, ...reasons, advice].join("\n"));
  }

  /** Also connects to hosts that no resource has needed yet: the engine reads a few at a time. */
  private async allSilent(hosts: readonly HostAccess[]): Promise<boolean> {
    const answers = hosts.map((access) =>
      this.pool.connect(access, false).then(
        () => false,
        (error: unknown) => error instanceof UnreachableError && error.failures.every(isSilent),
      ),
    );
    return hosts.length > 0 && (await Promise.all(answers)).every(Boolean);
  }
}
