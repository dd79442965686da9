// Users' programs depend on what this exports.
import * as pulumi from "@pulumi/pulumi";
import { pathsOfUnit } from "../components/host/managed-paths";
import { File, fileDefaults } from "../provider/kinds/file/resource";
import { Packages } from "../provider/kinds/packages/resource";
import { Service, serviceDefaults } from "../provider/kinds/service/resource";
import { sha256 } from "../provider/text";
import { claimOnHost } from "./host-claims";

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

const filesByResource = new WeakMap<HostFile, HostFileArgs>();

/** A file on a host. It replaces one that exists, and is deleted with its resource. */
export class HostFile extends pulumi.CustomResource {
  constructor(name: string, args: HostFileArgs, opts?: pulumi.CustomResourceOptions) {
    const { host, path, content, owner = fileDefaults.owner } = args;
    const access = claimOnHost(host, [path], `the HostFile ${name}`);
    const sensitive = pulumi.isSecret(pulumi.output(content));
    const mode = args.mode ?? sensitive.then((isSecret) => (isSecret ? "0600" : fileDefaults.mode));
    const inputs = { ...fileDefaults, access, path, content, owner, mode, sensitive };
    super(File.type, name, inputs, pulumi.mergeOptions(opts, { dependsOn: host }));
    filesByResource.set(this, args);
  }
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
export class HostUnit extends pulumi.CustomResource {
  constructor(name: string, args: HostUnitArgs, opts?: pulumi.CustomResourceOptions) {
    const { host, unit, text = "", restartOn = [], running = true } = args;
    const files = restartOn.map((file) => filesByResource.get(file)!);
    const inputs = {
      ...serviceDefaults,
      access: claimOnHost(host, pathsOfUnit(unit), `the HostUnit ${name}`),
      unit,
      unitText: text,
      enablement: running ? "enabled" : "disabled",
      active: running,
      restartOn: Object.fromEntries(
        files.map(({ path, content }) => [path, pulumi.output(content).apply(sha256)]),
      ),
      files: Object.fromEntries(files.map(({ path }) => [path, path])),
    };
    super(
      Service.type,
      name,
      inputs,
      pulumi.mergeOptions(opts, { dependsOn: [host, ...restartOn] }),
    );
  }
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
export class HostPackages extends pulumi.CustomResource {
  constructor(name: string, args: HostPackagesArgs, opts?: pulumi.CustomResourceOptions) {
    const { host, packages } = args;
    const inputs = {
      access: claimOnHost(host, [], `the HostPackages ${name}`),
      set: `program ${name}`,
      packages: Object.fromEntries(packages.map((packageName) => [packageName, ""])),
      hold: [],
    };
    super(Packages.type, name, inputs, pulumi.mergeOptions(opts, { dependsOn: host }));
  }
}
