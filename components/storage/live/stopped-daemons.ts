import type { HostAccess } from "../../../provider/access";
import type { Reader } from "../../../provider/kind";
import { shellScripts } from "../../../provider/shell-file";
import { rows } from "../../../provider/text";

/** Daemons of which at least one has to run. */
export interface Needed {
  readonly on: readonly HostAccess[];
  /** "mon.*", "osd.1" */
  readonly daemons: string;
}

export interface StoppedDaemons {
  /** What those say that do not run: "node3: mon.node3 does not run: ...". */
  readonly said: readonly string[];
  /** True: none of the needed ones runs, and systemd has stopped restarting them. */
  readonly final: boolean;
}

const script = shellScripts(__dirname, "daemons.sh");
const LISTEN = script("read_daemons");

interface Daemon {
  readonly state: string;
  readonly name: string;
  readonly said: string;
}

async function listen(reader: Reader, access: HostAccess, daemons: string): Promise<Daemon[]> {
  if (access.offline === true) return [];
  const { facts } = await reader.probe(access, { text: LISTEN, vars: { daemons } });
  return rows(facts["daemons"]).map((row) => {
    const [state = "", name = "", ...said] = row.split(" ");
    return { state, name, said: said.join(" ") };
  });
}

/** Why needed daemons do not run. A host that cannot be reached says nothing. */
export async function standstill(
  reader: Reader,
  needed: readonly Needed[],
): Promise<StoppedDaemons> {
  const groups = await Promise.all(
    needed.map(async ({ on, daemons }) => {
      const heard = on.map(async (access) => {
        const found = await listen(reader, access, daemons).catch(() => []);
        return found.map((daemon) => ({ ...daemon, host: access.host }));
      });
      return (await Promise.all(heard)).flat();
    }),
  );
  const running = ["active", "inactive"];
  return {
    said: groups
      .flat()
      .filter(({ state }) => !running.includes(state))
      .map(({ host, name, said }) => `${host}: ${name} does not run: ${said}`),
    final: groups.some((all) => all.length > 0 && all.every(({ state }) => state === "failed")),
  };
}

/** Whether the monitor of this host cannot read its database any more. It never will, while the others have all of it. */
export async function hasDamagedStore(reader: Reader, access: HostAccess): Promise<boolean> {
  return (await listen(reader, access, "mon.*")).some(({ said }) => said.includes("Corruption:"));
}
