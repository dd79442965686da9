import { type Host, isNode, type Site } from "#inventory/site";
import { twinNasFolder } from "#inventory/twin/folders";

export interface NfsPlan {
  /** The machine that has the files, and the address at which clients reach it. */
  readonly source: { readonly name: string; readonly address: string };
  /** The same as a host. @default absent: it is a neighbour, which Croft does not manage */
  readonly server?: Host;
  readonly directory: string;
  readonly mountPoint: string;
  /** Hosts that mount it over the network, in name order. */
  readonly clients: readonly Host[];
  /**
   * Hosts that have the directory themselves, and bind it to the mount point: the server, or a
   * twin's hosts in place of a NAS.
   */
  readonly bound: readonly Host[];
}

/** @returns undefined for a site without an `nfs` section */
export function planNfs({ hosts, neighbours, nfs }: Site): NfsPlan | undefined {
  if (nfs === undefined) return undefined;
  const { directory, mountPoint } = nfs;
  const nas = neighbours?.find(({ name }) => name === nfs.host);
  if (nas !== undefined) {
    const atHome = hosts.filter(({ facing }) => facing === "home");
    const [clients, bound] = directory === twinNasFolder ? [[], atHome] : [atHome, []];
    return { source: nas, directory, mountPoint, clients, bound };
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
    bound: directory === mountPoint ? [] : users.filter(isServer),
  };
}
