import { RunError } from "@pulumi/pulumi";
import { Datacentre as DatacentreComponent } from "../components/datacentre";
import { applySafeguards } from "../program/safeguards";
import { usePlainStacks } from "../program/sdk-patches";
import { loadStack } from "../program/stack";
import { backUpAfterRun } from "../program/state-backup";
import { offerHosts } from "./host-claims";
import { byName, connectionOf } from "./lookup";
import type { Datacentre, DatacentreArgs } from "./types";

export type { DatacentreOutputs } from "../components/outputs";
export {
  HostFile,
  type HostFileArgs,
  HostPackages,
  type HostPackagesArgs,
  HostUnit,
  type HostUnitArgs,
} from "./hosts";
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
export function datacentre(args: DatacentreArgs = {}): Datacentre {
  const { site, component } = declareSite(args);
  offerHosts(component);
  const hosts = byName("host", Object.entries(component.hosts));
  return {
    site,
    hosts,
    releases: byName(
      "release",
      site.releases.map(({ name }) => [name, component.releases.get(name)!]),
    ),
    kubernetes: {
      get provider() {
        const provider = component.kubernetesProvider();
        if (provider !== undefined) return provider;
        throw new RunError(
          `the site ${site.name} has no cluster; add a \`kubernetes\` section to its inventory`,
        );
      },
    },
    outputs: component.outputs,
    connectionTo: (host) => connectionOf(hosts[host]!.access),
  };
}

/** As index.ts does, but the stack traces of the caller's own code keep their source maps. */
function declareSite({ secrets }: DatacentreArgs) {
  const restoreStacks = usePlainStacks();
  try {
    applySafeguards();
    const args = loadStack(secrets);
    const component = new DatacentreComponent(args.site.name, args);
    backUpAfterRun(args.site);
    return { site: args.site, component };
  } finally {
    restoreStacks();
  }
}
