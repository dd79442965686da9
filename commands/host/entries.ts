/** What the inventory says about a new machine; pure. */
import { canonical, isPublic, nextAddress, parseNetwork } from "../../inventory/network";
import type { NewHost } from "../init/files";

type Entry = Readonly<Record<string, unknown>>;

/** By name. */
export type Entries = Readonly<Record<string, Entry>>;

/** As written. */
export interface InventoryData {
  readonly classes: Entries;
  readonly hosts: Entries;
  readonly peers?: Entries;
  readonly mesh: { readonly network: string };
}

/**
 * An entry with the fields that say how this machine is reached. Those that its class or the
 * default gives are left out.
 */
export function withMachine(entry: Entry, machine: NewHost, { classes }: InventoryData): Entry {
  const { address, hostKey, ssh, jump, architecture, port = 22, user = "root" } = machine;
  const inherited: Entry = { port: 22, user: "root", ...classes[String(entry["class"])] };
  const own = Object.entries({ architecture, port, user }).filter(
    ([field, value]) => field in entry || inherited[field] !== value,
  );
  const fields = {
    ...entry,
    address,
    hostKey,
    ssh,
    jump,
    ...Object.fromEntries(own),
    state: undefined,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

/** The entry of a further host. Its class is the one that says least besides its architecture. */
export function newEntry(machine: NewHost, data: InventoryData): Entry {
  const { address, architecture, roles, disks } = machine;
  const cost = (fields: Entry) =>
    ("roles" in fields ? 100 : 0) +
    2 * Object.keys(fields).length +
    Number(fields["architecture"] !== architecture);
  const [className] = Object.entries(data.classes).sort(([, a], [, b]) => cost(a) - cost(b))[0]!;
  const behind = Object.values(data.hosts).find((host) => "behind" in host)?.["behind"];
  const entry = {
    ...{ class: className, address, mesh: freeMeshAddress(data), roles },
    ...(disks.length > 0 && { disks }),
    ...(isPublic(address) ? { facing: "internet" } : { behind }),
  };
  return withMachine(entry, machine, data);
}

/** Validation refuses it if the network is full. */
function freeMeshAddress({ hosts, peers, mesh }: InventoryData): string {
  const taken = Object.values({ ...hosts, ...peers }).map((member) =>
    canonical(String(member["mesh"])),
  );
  let address = parseNetwork(mesh.network)!.address;
  do address = nextAddress(address);
  while (taken.includes(canonical(address.toString())));
  return address.toString();
}
