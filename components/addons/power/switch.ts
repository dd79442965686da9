import type { Switch } from "#devices/switches";
import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { Standing } from "#provider/ssh/standing";
import { nodeConstants } from "../../kubernetes/live/shell";
import { stopScriptSeconds } from "../../kubernetes/live/pods/stopping";
import { ALLOW_WAKING } from "../../host/wake-on-lan";

const script = shellScripts(__dirname, "power.sh", nodeConstants);

/**
 * Stops the containers and unmounts Ceph while the storage hosts are all still up. The next boot
 * starts them again.
 */
export const SETTLE = script("end_writers");

/** The delay lets the SSH answer get out. */
export const POWER_OFF =
  "systemd-run --quiet --on-active=2 --timer-property=AccuracySec=100ms systemctl poweroff";

/** Long enough for a power supply to discharge. */
export const CYCLE_SECONDS = 10;
/** How long a machine may still need to unmount its own disks after it has stopped answering. */
export const LAST_SECONDS = 15;
export const POLL_SECONDS = 5;
/**
 * Containers may take their time to stop, and servers to boot. Polling a silent machine takes up to
 * ten seconds more.
 */
export const MAX_POLLS = 60;
/**
 * A machine that had power before may be starting. Then it answers sooner than one that starts now.
 */
const FEWER_POLLS = 20;

/** One machine, and what it takes to switch it. */
export interface SwitchedHost {
  readonly access: HostAccess;
  readonly session: Pick<Session, "run">;
  /** Its power switch. @default absent: a person does */
  readonly found?: Switch | undefined;
  readonly standing: () => Promise<Standing>;
  /** Asks a person to switch it on. */
  readonly askByHand: () => void;
  readonly pause: (seconds: number) => Promise<void>;
}

/** Stops everything that writes data. */
export async function settle({ access, session }: SwitchedHost): Promise<undefined> {
  await session.run(access, { text: SETTLE }, { timeoutSeconds: stopScriptSeconds });
}

/**
 * Shuts a settled machine down, and cuts its power when it is off.
 * @returns a description of its state
 */
export async function shutDown(machine: SwitchedHost): Promise<string> {
  const { access, session, found, pause } = machine;
  const mac = found?.wakingCard;
  const fault = mac && (await session.run(access, { text: ALLOW_WAKING, vars: { mac } })).stdout;
  await session.run(access, { text: POWER_OFF });
  if (!(await becomes("silent", machine)))
    throw new Error("is still on, so it keeps its power; look at its screen");
  if (found?.off === undefined)
    return fault ? `off, but may have to be switched on by hand: ${fault}` : "off";
  await pause(LAST_SECONDS);
  try {
    // Some controllers refuse to switch off what is off.
    if ((await found.state?.()) !== "off") await found.off();
  } catch (error) {
    throw new Error(`is off, but keeps its power: ${(error as Error).message}`, { cause: error });
  }
  return "off, without power";
}

/** Switches a machine on, and waits until it accepts an SSH login. */
export async function switchOn(machine: SwitchedHost): Promise<string> {
  const { found, askByHand } = machine;
  if (found === undefined) askByHand();
  // One that was shut down and kept its power starts only when that comes back.
  const kept = (await found?.state?.()) === "on";
  await found?.on();
  if (await becomes("up", machine, kept ? FEWER_POLLS : MAX_POLLS)) return "on";
  if (kept) {
    await cycle(machine);
    if (await becomes("up", machine)) return "on";
  }
  throw new Error("does not come back; look at its screen");
}

/** Cuts the power at once, and gives it back. */
export async function cycle({ found, pause }: SwitchedHost): Promise<string> {
  await found?.off?.();
  await pause(CYCLE_SECONDS);
  await found?.on();
  return "has its power back";
}

async function becomes(
  wanted: Standing,
  { standing, pause }: SwitchedHost,
  polls = MAX_POLLS,
): Promise<boolean> {
  for (let poll = 0; poll < polls; poll += 1) {
    // While it starts and shuts down, a machine refuses logins of all but root.
    if ((await standing().catch(() => "busy" as const)) === wanted) return true;
    await pause(POLL_SECONDS);
  }
  return false;
}
