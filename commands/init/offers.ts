/** What `init` offers to a site of three machines or more. --yes accepts neither. */
import { size } from "../../components/common/units";
import { InventoryError } from "../../inventory/inventory-error";
import { isPublic } from "../../inventory/network";
import { UsageError } from "../command-line";
import { confirm } from "../questions";
import type { Dialogue } from "../run";
import type { InitArgs } from "./arguments";
import type { NewHost } from "./files";

/** The empty disks of a machine that could be a storage host. */
export interface EmptyDisks {
  readonly host: string;
  /** By path. */
  readonly bytes: Readonly<Record<string, number>>;
}

/**
 * @param candidates none unless there are three
 * @throws UsageError if --ceph asks for what cannot be had
 */
export async function acceptsCeph(
  { ceph, yes }: InitArgs,
  candidates: readonly EmptyDisks[],
  dialogue: Dialogue,
): Promise<boolean> {
  if (ceph === true && candidates.length === 0)
    throw new UsageError(
      "--ceph needs three machines at home that each have an empty disk and 1 GiB of memory to spare; leave it out, or empty the disks with `wipefs`",
    );
  if (ceph === false || candidates.length === 0) return false;
  const offer = [
    "\nCeph can keep each volume on three machines, and the applications of a lost machine then start on the others. That costs a",
    "database speed: its commits take about 20 times as long as on a local disk. Ceph would erase these empty disks:",
    ...candidates.flatMap(({ host, bytes }) =>
      Object.entries(bytes).map(([disk, length]) => `  ${host}: ${disk} (${size(length)})`),
    ),
  ].join("\n");
  if (ceph === undefined && !yes && dialogue.ask)
    return confirm(dialogue, offer, "Use them for Ceph?");
  dialogue.say(
    ceph ? offer : `${offer}\nThe site gets no Ceph, since that needs your answer or --ceph yes.`,
  );
  return ceph === true;
}

/**
 * Asks until the answer is valid.
 * @param validate throws an InventoryError
 * @throws UsageError if nobody is asked
 */
export async function chooseVirtualIp(
  { virtualIp, yes }: InitArgs,
  machines: readonly NewHost[],
  validate: (address: string) => unknown,
  { ask, say }: Dialogue,
): Promise<string | undefined> {
  const holders = machines.filter(
    ({ roles, address }) => roles.includes("control-plane") && !isPublic(address),
  );
  const asks = virtualIp === undefined && !yes && holders.length >= 3 ? ask : undefined;
  if (asks)
    say(
      "\nA virtual IP moves to another machine when one fails, so that the API and the web apps stay at one address. " +
        "It must be unused, and outside your router's DHCP range.",
    );
  for (;;) {
    const address = virtualIp ?? (await asks?.("Virtual IP [none] "))?.trim();
    if (!address || address === "none") return undefined;
    try {
      validate(address);
      return address;
    } catch (error) {
      if (!(error instanceof InventoryError)) throw error;
      const reason = error.faults.map((fault) => fault.reason).join("\n");
      if (asks === undefined) throw new UsageError(`--virtual-ip: ${reason}`);
      say(reason);
    }
  }
}
