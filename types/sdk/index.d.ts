import type { Datacentre, DatacentreArgs } from "./types";
export type { DatacentreOutputs } from "../components/outputs";
export { HostFile, type HostFileArgs, HostPackages, type HostPackagesArgs, HostUnit, type HostUnitArgs, } from "./hosts";
export type { Connection, Datacentre, DatacentreArgs, Host, Release, Site } from "./types";
/**
 * Reads the stack's inventory, lock file and secrets, and declares all resources of the site. Call
 * it once in a program. When an update has ended, it backs up the state and the project.
 *
 * It also turns off `pulumi.log.debug`, because Pulumi's own debug messages would have the site's
 * keys in plain text.
 *
 * @example
 * const home = datacentre();
 * export = { ...home.outputs };
 *
 * @throws with all faults at once if the inventory is invalid or a secret is missing, before any
 * resource is declared
 */
export declare function datacentre(args?: DatacentreArgs): Datacentre;
