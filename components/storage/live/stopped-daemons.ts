import type { HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";

/** Daemons of which at least one has to run. */
export interface Needed {
  readonly on: readonly HostAccess[];
  /** "mon.*", "osd.1" */
  readonly daemons: string;
}

export interface StoppedDaemons {
  /** The last log lines of those that are not running: "node3: mon.node3 is not running: ...". */
  readonly logs: readonly string[];
  /** True: none of the needed ones runs, and systemd has stopped restarting them. */
  readonly final: boolean;
}

const script = shellScripts(__dirname, "daemons.sh");
const READ = script("read_daemons");

interface Daemon {
  readonly state: string;
  readonly name: string;
  readonly logs: string;
}

async function readDaemons(reader: Reader, access: HostAccess, daemons: string): Promise<Daemon[]> {
  if (access.offline === true) return [];
  const { facts } = await reader.probe(access, { text: READ, vars: { daemons } });
  return rows(facts["daemons"]).map((row) => {
    const [state = "", name = "", ...logs] = row.split(" ");
    return { state, name, logs: logs.join(" ") };
  });
}

/** Why needed daemons do not run. Unreachable hosts are skipped. */
export async function stoppedDaemons(
  reader: Reader,
  needed: readonly Needed[],
): Promise<StoppedDaemons> {
  const groups = await Promise.all(
    needed.map(async ({ on, daemons }) => {
      const perHost = on.map(async (access) => {
        const found = await readDaemons(reader, access, daemons).catch(() => []);
        return found.map((daemon) => ({ ...daemon, host: access.host }));
      });
      return (await Promise.all(perHost)).flat();
    }),
  );
  const running = ["active", "inactive"];
  return {
    logs: groups
      .flat()
      .filter(({ state }) => !running.includes(state))
      .map(({ host, name, logs }) => `${host}: ${name} is not running: ${logs}`),
    final: groups.some((all) => all.length > 0 && all.every(({ state }) => state === "failed")),
  };
}

/**
 * Whether the monitor of this host has a corrupt database. It will not recover, but the other
 * monitors have a full copy.
 */
export async function hasDamagedStore(reader: Reader, access: HostAccess): Promise<boolean> {
  return (await readDaemons(reader, access, "mon.*")).some(({ logs }) =>
    logs.includes("Corruption:"),
  );
}
