/** How a restore gets at a repository, also one whose lock cannot be taken. */
import { accessOf } from "#provider/access";
import { folderAt } from "../backups/live/places";
import { breakLockAdvice, serverScript, staleHolder } from "../backups/live/server";
import { type HostBackupPlan, presentServers } from "../backups/plan";
import type { DataContext } from "../lifecycle/context";
import { stallSeconds } from "../lifecycle/watchdog";

/**
 * How long Borg waits for its lock. This is less than the watchdog's timeout, so that the error
 * names the lock.
 */
export const lockWaitSeconds = stallSeconds - 60;

const firstWaitSeconds = 2;

/** A repository, and a host that can open it. */
export interface Reader extends Pick<HostBackupPlan, "host" | "repository"> {
  /**
   * Whether it is read without Borg's lock, which no writer can take either. @default absent: no
   */
  readonly bypassesLock?: true;
}

/** The variables of `read_borg`. */
export const readerVars = ({ repository, bypassesLock }: Reader, seconds = lockWaitSeconds) => ({
  repository,
  lock_options: bypassesLock ? "--bypass-lock" : `--lock-wait ${seconds}`,
});

type Read<T> = (vars: ReturnType<typeof readerVars>) => Promise<T>;

/**
 * The first read of a repository.
 * @param otherwise takes the place of the wait for the lock, and of any other failure
 * @returns its result, and the reader for all further reads
 */
export async function openRepository<T>(
  reader: Reader,
  context: DataContext,
  read: Read<T>,
  otherwise?: Read<T>,
): Promise<[T, Reader]> {
  try {
    return [await read(readerVars(reader, firstWaitSeconds)), reader];
  } catch (error) {
    const { message } = error as Error;
    const isLocked = message.includes(" is locked by ");
    const [, state] = /this host, is (full|read-only);/.exec(message) ?? [];
    const obstacle = isLocked
      ? await describeStaleLock(reader, context)
      : state && `its disk is ${state}.`;
    if (obstacle !== undefined) {
      context.say(`Reading ${folderAt(reader.repository)} without a lock, since ${obstacle}`);
      const bypassing = { ...reader, bypassesLock: true } as const;
      return [await read(readerVars(bypassing)), bypassing];
    }
    if (otherwise !== undefined) return [await otherwise(readerVars(reader)), reader];
    if (!isLocked) throw error;
    context.say(`Waiting for the backup or check that has locked ${folderAt(reader.repository)}.`);
    return [await read(readerVars(reader)), reader];
  }
}

async function describeStaleLock({ repository }: Reader, { site, session }: DataContext) {
  const [servers, folder] = [presentServers(site), folderAt(repository)];
  const script = { text: serverScript('absent_holders "$folder"'), vars: { folder } };
  const answers = await Promise.allSettled(
    servers.map((host) => session.probe(accessOf(host), script)),
  );
  const holder = staleHolder(
    answers.map((result) => (result.status === "fulfilled" ? result.value.stdout : undefined)),
  );
  return (
    holder &&
    `${holder} has left its lock behind, which blocks new backups. ${breakLockAdvice(servers[0]!.name, folder)}`
  );
}
