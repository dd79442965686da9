import type { HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import { rows } from "#provider/text";

/**
 * Local addresses at which this host's etcd (2380) and Ceph monitor (3300) listen for the other
 * members.
 */
const READ = `ss -Hltn '( sport = :2380 or sport = :3300 )' | awk '{ print $4 }' | factf listening`;

const members: Readonly<Record<string, string>> = {
  "2380": "etcd member",
  "3300": "Ceph monitor",
};

/** What a host's mesh interface is to become. */
interface Declared {
  readonly access: HostAccess;
  /** With its prefix length: "10.66.0.11/24". */
  readonly address: string;
}

/**
 * Why a host cannot get another mesh address: the members of a quorum know each other by address. A
 * live address that somebody has changed by hand is no obstacle, since the members still use the
 * declared one.
 */
export async function fixedAddressFaults(
  reader: Reader,
  { access, address }: Declared,
  live: Declared | undefined,
): Promise<string[]> {
  if (live === undefined || live.address === address) return [];
  const wanted = address.split("/")[0]!;
  const { facts } = await reader.probe(access, { text: READ });
  return rows(facts["listening"]).flatMap((socket) => {
    const [, used = "", port = ""] = /^\[?([^\]]*)\]?:(\d+)$/.exec(socket) ?? [];
    if (used === wanted || /^(127\.|::1$|0\.0\.0\.0$|::$|\*$)/.test(used)) return [];
    return [
      `${access.host}'s ${members[port]} has the address ${used}, which it cannot change to ${wanted}; keep the address, ` +
        `or remove the host from the inventory, run \`npx croft up\`, and add it again with the new one`,
    ];
  });
}
