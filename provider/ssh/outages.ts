import { command } from "../../inventory/suggest";
import type { HostAccess } from "../access";
import {
  CredentialsError,
  describeFailure,
  type Failure,
  isSilent,
  SaidError,
  UnreachableError,
} from "./errors";
import type { Pool } from "./pool";

/** A stack's hosts that should be on, and that nothing but a power cut takes away all at once. */
export interface Household {
  readonly stack: string;
  readonly hosts: readonly HostAccess[];
  /** Why those of these names do not answer, as far as others know. */
  readonly reasons: (silent: readonly string[]) => Promise<readonly string[]>;
}

/**
 * Combines the failures of a run into one error that names every unreachable host. The first resource that fails waits
 * until no connection is being opened and reports all of them; later ones on the same hosts only refer to it. Missing
 * credentials are reported once as well.
 */
export class Outages {
  private readonly told = new Set<string>();
  private credentialsTold = false;
  private darkness: Promise<boolean> | undefined;
  private darknessTold = false;

  constructor(private readonly pool: Pool) {}

  /**
   * The error to show instead of this one; errors that are not about reaching hosts stay as they are.
   * @param household asked for if a host gives no sign of life
   */
  async explain(error: unknown, household?: () => Promise<Household>): Promise<unknown> {
    if (error instanceof CredentialsError) {
      if (this.credentialsTold) return new SaidError("cannot log in");
      this.credentialsTold = true;
      return error;
    }
    if (!(error instanceof UnreachableError)) {
      return error;
    }
    await this.pool.settled();
    if (household !== undefined && error.failures.every(isSilent)) {
      const { stack, hosts } = await household();
      this.darkness ??= this.isDark(hosts);
      if (await this.darkness) {
        if (this.darknessTold) return new SaidError("the site is switched off");
        this.darknessTold = true;
        return new Error(
          `No host at home answers: the site is switched off ("${command("power", `on --stack ${stack}`)}" switches it on), ` +
            "or this workstation cannot reach its network",
        );
      }
    }
    const failed = new Map<string, Failure>();
    for (const failure of [...error.failures, ...this.pool.failures()]) {
      failed.set(failure.access.host, failure);
    }
    const fresh = [...failed.values()].filter(({ access }) => !this.told.has(access.host));
    if (fresh.length === 0) {
      const hosts = error.failures.map(({ access }) => access.host);
      return new SaidError(`${hosts.join(", ")}: unreachable`);
    }
    fresh.forEach(({ access }) => this.told.add(access.host));
    const names = fresh.map(({ access }) => access.host);
    const headline = fresh.length === 1 ? "a host is" : `${fresh.length} hosts are`;
    const list = fresh.map((failure) => `  ${describeFailure(failure)}`).join("\n");
    const reasons = (await (await household?.())?.reasons(names)) ?? [];
    const advice = 'To continue without a host, declare it "state: offline" in the inventory.';
    return new Error([`${headline} unreachable:`, list, ...reasons, advice].join("\n"));
  }

  /** Dials those that no resource has asked for yet: the engine reads a few at a time. */
  private async isDark(hosts: readonly HostAccess[]): Promise<boolean> {
    const answers = hosts.map((access) =>
      this.pool.connect(access, false).then(
        () => false,
        (error: unknown) => error instanceof UnreachableError && error.failures.every(isSilent),
      ),
    );
    return hosts.length > 0 && (await Promise.all(answers)).every(Boolean);
  }
}
