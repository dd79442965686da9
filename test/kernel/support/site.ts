/**
 * The sites that virtual machines join. They are smaller than the lab, since an emulated processor
 * needs the rest of the machine.
 */
import type { Architecture } from "#inventory/site";
import { type MachineFacts, VirtualMachine } from "#lab/machine/machine";
import { projectRoot, stackPaths } from "#lab/paths";
import { stderrProgress } from "#lab/progress";
import { twinNetwork } from "#lab/twin/plan";
import { addressIn } from "../../lab/support/own-site";

/** Three storage hosts, so that a kernel is given several monitors. */
export const storageHosts = { node1: ["storage"], node2: ["storage"], node3: ["storage"] };

/** Their section `storage`. */
export const storageOf = (stack: string) => ({
  version: "20.2.4",
  replicas: 3,
  erase: [stack],
  filesystem: { name: "home", mountPoint: "/srv/home", directories: { visits: { owner: 65532 } } },
});

export interface MachineArgs extends Omit<
  MachineFacts,
  "address" | "network" | "architecture" | "disks"
> {
  /** The last number of its address. */
  readonly number: number;
  /** @default "amd64" */
  readonly architecture?: Architecture;
  /** Serial numbers of its disks beside the first. @default none */
  readonly disks?: readonly string[];
}

/** Starts a virtual machine in the network of a twin whose hosts exist. */
export function startMachine(stack: string, args: MachineArgs): Promise<VirtualMachine> {
  const { number, architecture = "amd64", disks = [] } = args;
  const [address, network] = [addressIn(stack, number), twinNetwork(stack)];
  const facts = { ...args, address, network, architecture, disks };
  return VirtualMachine.start(facts, stackPaths(projectRoot(), stack), stderrProgress());
}
