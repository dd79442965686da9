// Users' programs depend on everything here. `npm run docs` writes the declarations to types/,
// where each change shows.
import type { Provider } from "@pulumi/kubernetes/provider";
import type { Input, Resource } from "@pulumi/pulumi";
import type { DatacentreOutputs } from "../components/outputs";

export interface DatacentreArgs {
  /**
   * Values for the `given` secrets of releases, by "RELEASE.NAME". They win over the stack's
   * configuration, and the releases wait for the resources that they come from.
   * @default none
   */
  readonly secrets?: Readonly<Record<string, Input<string>>>;
}

/** A site whose resources have been declared. */
export interface Datacentre {
  /** The inventory. These are plain values, so they may decide which resources exist. */
  readonly site: Site;
  /**
   * Each host by name, for `dependsOn` and as the `host` of a HostFile, a HostUnit or HostPackages.
   * It is complete when the host has its packages and basic settings.
   * @throws if the inventory has no host of that name
   */
  readonly hosts: Readonly<Record<string, Resource>>;
  /**
   * Each release by name, for `dependsOn`. It is complete when its namespace exists and its pods
   * are ready.
   * @throws if the inventory has no release of that name
   */
  readonly releases: Readonly<Record<string, Resource>>;
  readonly kubernetes: {
    /**
     * The provider for objects in the site's cluster, with administrator's rights. It waits for the
     * cluster's nodes.
     * @throws if the site has no cluster
     */
    readonly provider: Provider;
  };
  /** The stack's outputs. Export them at the top level: `export = { ...home.outputs }`. */
  readonly outputs: DatacentreOutputs;
  /**
   * The `connection` to a host for the remote resources of `@pulumi/command`. It has no credential,
   * so the SSH agent is used.
   * @throws if the inventory has no such host, or if it is behind more than one jump host
   */
  connectionTo(host: string): Connection;
}

/** The validated inventory, with defaults filled in. */
export interface Site {
  /** Also the name of the cluster. */
  readonly name: string;
  /** The domain of the hosts' names, if the inventory has one. */
  readonly domain?: string;
  /** Sorted by name. */
  readonly hosts: readonly Host[];
  /** In the inventory's order. */
  readonly releases: readonly Release[];
}

/** A managed machine. */
export interface Host {
  readonly name: string;
  readonly architecture: "amd64" | "arm64";
  /** Such as "worker" and "storage". */
  readonly roles: readonly string[];
  /** Its address or name on the local network. */
  readonly address: string;
  /** Its address in the mesh. */
  readonly meshAddress: string;
  /** Croft contacts only hosts that are "present". */
  readonly state: "present" | "offline" | "stopped";
  /** The Kubernetes node labels that the inventory gives it. */
  readonly labels: Readonly<Record<string, string>>;
}

/** An application. */
export interface Release {
  readonly name: string;
  readonly namespace: string;
}

/** How SSH reaches a host. */
export interface Connection {
  /** Its address or DNS name. */
  readonly host: string;
  readonly port: number;
  /** A user other than root has passwordless `sudo`. */
  readonly user: string;
  /** The pinned public host key. */
  readonly hostKey: string;
  /** Its jump host, if it has one. */
  readonly proxy?: Omit<Connection, "proxy">;
}
