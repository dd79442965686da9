import type { Kind, Reader } from "#provider/kind";
import { meshInterfaces, tincNetwork, tincNode } from "../../live/names";
import { tincFacts } from "../../live/tinc-facts";
import { sessionSeconds, wireguardFacts } from "../../live/wireguard-facts";
import { OfflineError } from "#provider/ssh/errors";
import type { MeshHandoverInputs, MeshMemberAccess } from "./resource";

export const kind: Kind<MeshHandoverInputs> = {
  type: "croft:mesh:MeshHandover",
  onChange: { carriers: "update", members: "silent", unproven: "silent" },

  onlyChecks: true,
  id: () => "mesh",

  describe: ({ inputs: { carriers } }) => ({
    verb: "run",
    object: `the mesh over ${carriers.join(" and ")}`,
  }),

  async read(reader, declared) {
    const { carriers, members } = declared;
    const names = Object.keys(members);
    const rows = await Promise.all(
      carriers.flatMap((carrier) =>
        names.map(async (host) => {
          const reached = await reachedFrom(reader, carrier, members[host]!);
          return names
            .filter((peer) => peer !== host && !reached(peer, members[peer]!))
            .map((peer) => `${carrier} ${host} ${peer}`);
        }),
      ),
    );
    return { inputs: { ...declared, unproven: rows.flat().sort() } };
  },

  refuse: (_reader, { carriers }, live) =>
    live === undefined ? [] : handoverFaults(carriers, live),

  create: () => Promise.resolve(),
  update: () => Promise.resolve(),
  delete: () => Promise.resolve(),
};

/**
 * @param live what the last read saw
 * @returns why the remaining carriers cannot carry the mesh alone
 */
function handoverFaults(
  carriers: readonly string[],
  live: Pick<MeshHandoverInputs, "carriers" | "unproven">,
): string[] {
  const leaving = live.carriers.filter((carrier) => !carriers.includes(carrier));
  const staying = live.carriers.filter((carrier) => carriers.includes(carrier));
  if (leaving.length === 0) return [];
  if (staying.length === 0) {
    return [
      `${leaving.join(" and ")} carries the mesh, but ${carriers.join(" and ")} does not yet; ` +
        "write mesh.kind: both, run `npx croft up`, then repeat this change",
    ];
  }
  const pairs = live.unproven
    .map((row) => row.split(" "))
    .filter(([carrier]) => staying.includes(carrier!))
    .map(([, host, peer]) => `${host} to ${peer}`);
  if (pairs.length === 0) return [];
  return [
    `${leaving.join(" and ")} cannot be removed: ${staying.join(" and ")} does not connect ${pairs.join(", ")}; ` +
      "keep mesh.kind: both until it does",
  ];
}

/**
 * Which peers a host reaches through a carrier now. A host that is declared offline counts as
 * reaching none.
 */
async function reachedFrom(
  reader: Reader,
  carrier: string,
  { access }: MeshMemberAccess,
): Promise<(peer: string, member: MeshMemberAccess) => boolean> {
  try {
    if (carrier === "tinc") {
      const { reached } = await tincFacts(reader, access, tincNetwork, meshInterfaces.tinc);
      return (peer) => reached.includes(tincNode(peer));
    }
    const { live = [], now } = await wireguardFacts(reader, access, meshInterfaces.wireguard);
    return (_peer, { route }) =>
      live.some(
        (peer) => peer.allowedIps.includes(route) && now - peer.handshake <= sessionSeconds,
      );
  } catch (error) {
    if (error instanceof OfflineError) return () => false;
    throw error;
  }
}
