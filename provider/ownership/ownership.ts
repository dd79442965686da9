import { UsageError } from "../../inventory/usage-error";
import type { HostAccess } from "../access";
import type { Reader, Session } from "../kind";
import { OfflineError } from "../ssh/errors";
import type { StackState } from "../stack-state";
import { nextRecord } from "./older-state";
import {
  accessOfMachine,
  describeOwner,
  describeRefusal,
  identityOf,
  isForeign,
  isOwn,
  machinesIn,
  type RecordedHost,
} from "./owner";
import { type HostRecord, readRecord, writeRecord } from "./record";

/**
 * A host is needed that is not this stack's. Kinds treat it like one that is offline: they neither
 * read nor change it.
 */
export class NotOwnedError extends OfflineError {
  constructor(host: string, message: string) {
    super([host]);
    this.name = "NotOwnedError";
    this.message = message;
  }
}

/**
 * Which hosts one stack may change. Each host is asked once, and the state is read only if a host
 * is in use or deleted from.
 */
export class Ownership {
  private readonly records = new Map<string, Promise<HostRecord>>();

  constructor(
    readonly stack: string,
    readonly state: () => Promise<StackState>,
    private readonly env: NodeJS.ProcessEnv = process.env,
  ) {}

  /** @throws as a probe does */
  async ask(reader: Reader, access: HostAccess): Promise<RecordedHost> {
    const key = keyOf(access);
    if (!this.records.has(key)) {
      const record = readRecord(reader, access);
      this.records.set(key, record);
      // A host that is off may be switched on during the run.
      record.catch(() => this.records.delete(key));
    }
    return { access, record: await this.records.get(key)! };
  }

  /**
   * Refuses before anything changes. A host that does not answer is reported by whatever needs it.
   * @throws UsageError that names every foreign host
   */
  async requireAll(reader: Reader, accesses: readonly HostAccess[]): Promise<void> {
    const answers = await Promise.allSettled(accesses.map((access) => this.ask(reader, access)));
    await this.refuseForeign(
      answers.flatMap((answer) => (answer.status === "fulfilled" ? [answer.value] : [])),
    );
  }

  /** @throws UsageError that names every foreign host */
  async refuseForeign(hosts: readonly RecordedHost[]): Promise<void> {
    if (!hosts.some(({ record }) => record.isInUse)) return;
    const state = await this.state();
    const foreign = hosts.filter((host) => isForeign(state, host, this.env));
    if (foreign.length > 0) throw new UsageError(describeRefusal(this.stack, foreign));
  }

  /**
   * @throws NotOwnedError if the host is foreign, or if it is deleted from and has been reinstalled
   * or released
   */
  async admit(reader: Reader, access: HostAccess, isDeletion: boolean): Promise<void> {
    const reason = await this.obstacle(await this.ask(reader, access), isDeletion);
    if (reason !== undefined) throw new NotOwnedError(access.host, reason);
  }

  /**
   * Of the hosts that have been asked already, those that `admit` refuses, each with the reason.
   */
  async knownObstacles(
    accesses: readonly HostAccess[],
    isDeletion: boolean,
  ): Promise<Map<HostAccess, string>> {
    const obstacles = new Map<HostAccess, string>();
    for (const access of accesses) {
      const record = await this.records.get(keyOf(access))?.catch(() => undefined);
      const reason = record && (await this.obstacle({ access, record }, isDeletion));
      if (reason !== undefined) obstacles.set(access, reason);
    }
    return obstacles;
  }

  /**
   * Makes a host this stack's, unless it is already. Its other resources wait for that, so a run
   * that is killed can continue.
   */
  async claim(session: Session, access: HostAccess): Promise<void> {
    const [host, state] = await Promise.all([this.ask(session, access), this.state()]);
    if (isOwn(state, host)) return;
    if (identityOf(state) === "")
      throw new Error(`Pulumi has saved no state of ${this.stack} yet; run this again`);
    const run = { stack: this.stack, startedAt: new Date().toISOString(), formerStateTime: "" };
    // The run has left no state yet, so none counts as older, least of all the one that it began
    // with.
    const claim = { ...nextRecord(run, state, host), stateTime: "" };
    const record = await writeRecord(session, access, host.record, claim);
    this.records.set(keyOf(access), Promise.resolve(record));
  }

  private async obstacle(host: RecordedHost, isDeletion: boolean): Promise<string | undefined> {
    const { access, record } = host;
    if (record.isInUse)
      return isForeign(await this.state(), host, this.env)
        ? `${access.host} belongs to ${describeOwner(record)}`
        : undefined;
    if (!isDeletion) return undefined;
    const machines = machinesIn(await this.state()).map(accessOfMachine);
    return machines.some((machine) => machine.host === access.host)
      ? `${access.host} has been reinstalled or released`
      : undefined;
  }
}

const keyOf = ({ address, port, hostKey }: HostAccess) => `${address} ${port} ${hostKey}`;
