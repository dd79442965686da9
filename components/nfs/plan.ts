import { type Host, isNode, type Site } from "../../inventory/site";

export interface NfsPlan {
  /** The machine that has the files, and the address at which clients reach it. */
  readonly source: { readonly name: string; readonly address: string };
  /** The same as a host. @default absent: it is a neighbour, which Croft does not manage */
  readonly server?: Host;
  readonly directory: string;
  readonly mountPoint: string;
  /** Hosts that mount it over the network, in name order. */
  readonly clients: readonly Host[];
  /** Whether the server has it at the mount point too: if it is one of those that need it, and it is not there already. */
  readonly bound: boolean;
}

/** @returns undefined for a site without an `nfs` section */
export function planNfs({ hosts, neighbours, nfs }: Site): NfsPlan | undefined {
  if (nfs === undefined) return undefined;
  const { directory, mountPoint } = nfs;
  const nas = neighbours?.find(({ name }) => name === nfs.host);
  if (nas !== undefined) {
    const clients = hosts.filter(({ facing }) => facing === "home");
    return { source: nas, directory, mountPoint, clients, bound: false };
  }
  const nodes = hosts.filter(isNode);
  const users = nodes.length > 0 ? nodes : hosts;
  const isServer = ({ name }: Host) => name === nfs.host;
  const server = hosts.find(isServer)!;
  return {
    source: { name: server.name, address: server.meshAddress },
    server,
    directory,
    mountPoint,
    clients: users.filter((host) => !isServer(host)),
    bound: users.some(isServer) && directory !== mountPoint,
  };
}
