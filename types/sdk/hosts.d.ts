import * as pulumi from "@pulumi/pulumi";
export interface HostFileArgs {
    /** One of `datacentre().hosts`. */
    readonly host: pulumi.Resource;
    /** Absolute. Missing folders are created. */
    readonly path: string;
    /** If it is a secret, no preview shows it, nor what the host has instead. */
    readonly content: pulumi.Input<string>;
    /** @default "root:root" */
    readonly owner?: string;
    /** @default "0644", or "0600" if the content is a secret */
    readonly mode?: string;
}
/** A file on a host. It replaces one that exists, and is deleted with its resource. */
export declare class HostFile extends pulumi.CustomResource {
    constructor(name: string, args: HostFileArgs, opts?: pulumi.CustomResourceOptions);
}
export interface HostUnitArgs {
    /** One of `datacentre().hosts`. */
    readonly host: pulumi.Resource;
    /** Its full name: "fan.service". */
    readonly unit: string;
    /** The unit file. Do not put a secret into it. @default the one that a package has installed */
    readonly text?: pulumi.Input<string>;
    /** They are written first, and a change of one restarts the unit. @default none */
    readonly restartOn?: readonly HostFile[];
    /**
     * Whether it runs, and starts at boot. Write false for a service that a timer starts.
     * @default true
     */
    readonly running?: boolean;
}
/**
 * A systemd unit on a host. It has no drop-ins, and is stopped and disabled when its resource is
 * deleted.
 */
export declare class HostUnit extends pulumi.CustomResource {
    constructor(name: string, args: HostUnitArgs, opts?: pulumi.CustomResourceOptions);
}
export interface HostPackagesArgs {
    /** One of `datacentre().hosts`. */
    readonly host: pulumi.Resource;
    /** Names in the host's own apt sources. */
    readonly packages: readonly string[];
}
/**
 * Debian packages on a host, without recommended ones. They stay installed when their resource is
 * deleted.
 */
export declare class HostPackages extends pulumi.CustomResource {
    constructor(name: string, args: HostPackagesArgs, opts?: pulumi.CustomResourceOptions);
}
