import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { Members } from "./read-cluster";

const script = shellScripts(__dirname, "daemons.sh");
const WAKE = script("wake_daemons");

/**
 * Starts the daemons that are placed on these hosts and do not run, even if somebody has masked
 * them. An unreachable host is no failure here, since the others may manage without it: whoever
 * waits for the daemons reports what is missing.
 * @param services as the orchestrator names them: "mon", "mds.home"
 */
export async function wake(
  session: Session,
  hosts: Members,
  fsid: string,
  services: readonly string[],
): Promise<void> {
  const vars = { fsid, services: services.join(" ") };
  await Promise.allSettled(hosts.map((access) => session.run(access, { text: WAKE, vars })));
}
