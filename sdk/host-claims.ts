import { type Resource, RunError } from "@pulumi/pulumi";
import type { Datacentre } from "../components/datacentre";
import type { ManagedPaths } from "../components/host/managed-paths";
import type { HostAccess } from "../provider/access";

const extensible = new WeakMap<Resource, { access: HostAccess; managed: ManagedPaths }>();

/** Lets the program's own resources name the hosts of a site. */
export function offerHosts({ hosts, managed }: Datacentre): void {
  for (const host of Object.values(hosts)) extensible.set(host, { access: host.access, managed });
}

/**
 * Reserves paths of a host for a resource of the program.
 * @param claimant "the HostFile motd"
 * @throws RunError if another resource manages one of them
 */
export function claimOnHost(
  host: Resource,
  paths: readonly string[],
  claimant: string,
): HostAccess {
  const found = extensible.get(host);
  if (found === undefined)
    throw new RunError(
      `${claimant} has no host; pass one of \`datacentre().hosts\`, like \`host: home.hosts.NAME\``,
    );
  const { access, managed } = found;
  for (const path of paths) {
    const owner = managed.ownerOf(access.host, path);
    if (owner !== undefined)
      throw new RunError(
        `${claimant} would change ${path} on ${access.host}, which ${owner} manages; choose another name, or use the inventory`,
      );
  }
  managed.add(access.host, paths, claimant);
  return access;
}
