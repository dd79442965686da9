import { replaceCommand } from "#inventory/suggest";
import type { HostAccess } from "#provider/access";
import type { Reader, Session, Answer } from "#provider/kind";
import { poll } from "#provider/poll";
import { shellScripts } from "#provider/shell-file";
import { nodeConstants } from "../shell";

/** What one control plane host reports about itself. */
export interface Standing {
  readonly access: HostAccess;
  /** It has completed its join. */
  readonly member: boolean;
  /** Its own API server is ready to serve. */
  readonly ready: boolean;
}

const script = shellScripts(__dirname, "../node/node.sh", nodeConstants);
const standing = { text: script("read_standing") };

/** Queries all hosts in parallel. Those that cannot be reached are only named. */
export async function controlPlaneStatuses(
  reader: Reader,
  hosts: readonly HostAccess[],
): Promise<{ readonly found: readonly Standing[]; readonly unreachable: readonly string[] }> {
  const online = hosts.filter((access) => access.offline !== true);
  const answers = await Promise.allSettled(
    online.map(async (access) => {
      const answer = await reader.probe(access, standing);
      return { member: memberFact(answer, access.host), ready: answer.facts["ready"] };
    }),
  );
  const found: Standing[] = [];
  const unreachable = hosts.filter((access) => access.offline === true).map((a) => a.host);
  answers.forEach((answer, i) => {
    const access = online[i]!;
    if (answer.status === "rejected") unreachable.push(access.host);
    else {
      const { member, ready } = answer.value;
      found.push({ access, member: member === "yes", ready: ready === "yes" });
    }
  });
  return { found, unreachable };
}

/**
 * A control plane through which others can join and leave. Waits for one, since after a power cut
 * they come back by themselves.
 * @throws Error with the reason why each of them is unavailable
 */
export async function readyControlPlane(
  session: Session,
  peers: readonly HostAccess[],
  seconds = 60,
): Promise<HostAccess> {
  let [reasons, isSilent] = ["", false];
  const found = await poll(session, seconds, async () => {
    const { found, unreachable } = await controlPlaneStatuses(session, peers);
    const ready = found.find(({ member, ready }) => member && ready);
    isSilent = found.length === 0;
    reasons = [
      ...unreachable.map((host) => `${host} cannot be reached`),
      ...found.map(({ access, member }) =>
        member ? `the API of ${access.host} is not ready` : `${access.host} has not joined`,
      ),
    ].join(", ");
    return ready?.access;
  });
  if (found === undefined) {
    const rescue =
      peers.length > 1
        ? "; if most of them are lost for good, follow docs/recovery/lost-site.md#most-control-planes-are-lost"
        : isSilent && peers[0]
          ? `; if it is lost, run ${replaceCommand(peers[0].host)}`
          : "";
    throw new Error(`no control plane available: ${reasons || "there is no other"}${rescue}`);
  }
  return found;
}

/**
 * The fact `member`: the digest of the CA of the host's cluster, or "yes"; undefined if it is in
 * none.
 * @throws Error if its script failed before it could find out, as on a disk with read errors.
 * Otherwise a working node would be taken for missing, and a join would reset it.
 */
export function memberFact({ facts, code, stderr }: Answer, host: string): string | undefined {
  const { member } = facts;
  if (member === undefined && code !== 0)
    throw new Error(`${host} cannot tell whether it is in a cluster: ${stderr.trim()}`);
  return member;
}

/**
 * Why a host can neither initialise nor join a cluster: one sentence, or none.
 * @param facts of `read_foreign_files`
 */
export function foreignFileFaults(host: string, facts: Answer["facts"]): string[] {
  const files = (facts["foreign_files"] ?? "").trim();
  if (files === "") return [];
  return [
    `${host} has files of a cluster node that Croft has no record of (${files.split("\n").join(", ")}); save what you need, ` +
      "then reset that host by hand (kubeadm reset)",
  ];
}
