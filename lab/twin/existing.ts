import { existsSync } from "node:fs";
import { command } from "../../inventory/suggest";
import { projectRoot, stackPaths } from "../paths";
import type { Docker } from "./docker";
import { CHECKOUT_LABEL, DISKS_LABEL, HOST_LABEL } from "./hosts";
import { diskFile, twinNetwork, varVolumeOf, type TwinHost } from "./plan";
import { ownedBy } from "./remove";

/** The fields of `docker container inspect` that describe a host. */
export interface Inspected {
  readonly Name: string;
  readonly Config: { readonly Labels: Readonly<Record<string, string>> };
  readonly NetworkSettings: {
    readonly Networks: Readonly<
      Record<string, { readonly IPAMConfig: { readonly IPv4Address?: string } | null }>
    >;
  };
}

async function inspect(docker: Docker, stack: string): Promise<Inspected[]> {
  const containers = await ownedBy(docker, stack, "container");
  if (containers.length === 0) {
    return [];
  }
  return JSON.parse(await docker.run("container", "inspect", ...containers)) as Inspected[];
}

/**
 * The hosts of a stack that have a container, running or not, even if they are no longer in the
 * inventory.
 * @throws Error if they belong to another checkout, or to one that was removed
 */
export async function existingHosts(
  docker: Docker,
  stack: string,
  diskFolder: string,
): Promise<TwinHost[]> {
  const found = await inspect(docker, stack);
  const removed = removedOwner(found, stack, projectRoot());
  if (removed !== undefined) {
    throw new Error(
      `the hosts of stack ${stack} are left from ${removed}, whose lab was deleted; ` +
        `remove them with "${command("lab", `down --stack ${stack}`)}"`,
    );
  }
  return found.map((machine) => hostOf(machine, stack, diskFolder));
}

/** Whose hosts `down` would remove, see {@link removedOwner}. */
export async function ownerToRemove(docker: Docker, stack: string): Promise<string> {
  return removedOwner(await inspect(docker, stack), stack, projectRoot()) ?? projectRoot();
}

/**
 * The checkout that has left these hosts behind, and whose keys are gone. The path alone proves
 * nothing, since a new clone may be there. Undefined if they belong to this checkout, which is
 * assumed for hosts without the label.
 * @throws Error if they belong to another checkout, since names and addresses can exist only once
 */
export function removedOwner(
  found: readonly Pick<Inspected, "Config">[],
  stack: string,
  own: string,
): string | undefined {
  const owner = found.map(({ Config }) => Config.Labels[CHECKOUT_LABEL]).find(Boolean);
  if (owner === undefined) return undefined;
  if (!existsSync(stackPaths(owner, stack).hostKeys)) return owner;
  if (owner === own) return undefined;
  throw new Error(
    `the hosts of stack ${stack} belong to the checkout ${owner}; remove them there with "${command("lab", `down --stack ${stack}`)}"`,
  );
}

/**
 * A host as its container records it. The address is the one requested at creation, since a stopped
 * container has no other.
 */
export function hostOf(found: Inspected, stack: string, diskFolder: string): TwinHost {
  const container = found.Name.replace(/^\//, "");
  const name = found.Config.Labels[HOST_LABEL] ?? container.slice(`croft-${stack}-`.length);
  const disks = (found.Config.Labels[DISKS_LABEL] ?? "").split(",").filter(Boolean);
  return {
    name,
    container,
    varVolume: varVolumeOf(stack, name),
    address: found.NetworkSettings.Networks[twinNetwork(stack).name]?.IPAMConfig?.IPv4Address ?? "",
    disks: disks.map((id, index) => ({ id, file: diskFile(diskFolder, name, index) })),
  };
}
