import * as pulumi from "@pulumi/pulumi";
import type { ArtifactSources } from "../../artifacts/resolve";
import type { Host, Site } from "../../inventory/site";
import { accessOf, type HostAccess } from "../../provider/access";
import { File } from "../../provider/kinds/file/resource";
import { Files } from "../../provider/kinds/files/resource";
import { Packages } from "../../provider/kinds/packages/resource";
import { Service } from "../../provider/kinds/service/resource";
import { sha256 } from "../../provider/text";
import { layers } from "../layers";
import { switchingOf } from "../addons/power/switching";
import type { Secrets } from "../common/secrets";
import { renderFirewall } from "./firewall";
import { Firewall } from "./kinds/firewall/resource";
import { table, unit } from "./kinds/firewall/shell";
import { Kernel } from "./kinds/kernel/resource";
import { Machine } from "./kinds/machine/resource";
import { NoSwap } from "./kinds/swap/resource";
import { planHost } from "./plan";
import { chronyOptions, renderHosts } from "./render";
import { ownEnvironment } from "./unit-environment";

export interface ManagedHostArgs {
  readonly site: Site;
  /** One of the site's hosts. */
  readonly host: Host;
  /** They may have the password of its power switch. @default none */
  readonly secrets?: Secrets;
}

/**
 * One host, prepared for the layers above it.
 *
 * Creates: the machine's preconditions; the files that packages need beforehand, including chrony's
 * configuration; the packages of all layers; /etc/hosts; chrony's service; a firewall if the host
 * faces the internet or the site has `firewall`, which also adds its watchdog; kernel modules and
 * parameters if it routes, as a cluster node or a possible relay of the mesh; and on a cluster
 * node, no swap.
 *
 * Delete removes what Croft has written, except /etc/hosts, and keeps the packages.
 */
export class ManagedHost extends pulumi.ComponentResource {
  static readonly type = "croft:host:ManagedHost";
  readonly host: Host;
  readonly access: HostAccess;
  /** What the layers above depend on: all of this host's own resources. */
  readonly ready: readonly pulumi.Resource[];
  /** Total memory of the machine. */
  readonly memoryMiB: pulumi.Output<number>;

  constructor(name: string, args: ManagedHostArgs, opts?: pulumi.ComponentResourceOptions) {
    super(ManagedHost.type, name, {}, opts);
    this.host = args.host;
    this.access = accessOf(args.host);
    const { access } = this;
    const { site, host } = args;
    const plan = planHost(layers, site, host);

    const machine = new Machine(
      name,
      {
        access,
        hostname: host.name,
        architecture: host.architecture,
        disks: host.disks,
        minimumMemoryMiB: plan.minimumMemoryMiB,
        demand: plan.demand,
        power: host.state === "stopped" ? "off" : "on",
        switching: switchingOf(site, host, args.secrets ?? new Map()),
      },
      { parent: this },
    );
    this.memoryMiB = machine.memoryMiB;
    // Change nothing on a machine that is not the intended one or cannot carry its roles.
    const onMachine = { parent: this, dependsOn: [machine] };

    const files = new Files(name, { access, set: "host", files: plan.files }, onMachine);
    const packages = new Packages(
      name,
      { access, set: "host", packages: anyVersion(plan.packages) },
      // dpkg must know what to exclude before it unpacks a package, and it keeps configuration
      // files that already exist.
      { parent: this, dependsOn: [files] },
    );
    const onPackages = { parent: this, dependsOn: [packages] };
    const names = new File(
      `${name}-hosts`,
      { access, path: "/etc/hosts", content: renderHosts(plan.names) },
      // Without this file a machine cannot resolve "localhost", so a host that leaves the inventory
      // keeps it.
      { ...onMachine, retainOnDelete: true },
    );
    const time = new Service(
      name,
      {
        access,
        unit: "chrony.service",
        dropIns: ownEnvironment({ DAEMON_OPTS: chronyOptions }),
        restartOn: { configuration: sha256(plan.files["/etc/chrony/chrony.conf"]!) },
        files: { configuration: "/etc/chrony/chrony.conf" },
      },
      onPackages,
    );
    const filter = plan.firewall ?? plan.homeFirewall;
    const firewall = filter
      ? [new Firewall(name, { access, rules: renderFirewall(filter) }, onPackages)]
      : [];
    if (plan.watchdog)
      new Service(
        `${name}.firewall`,
        { access, unit: watchdogUnit, unitText: renderWatchdog(plan.watchdog.ruleUnits) },
        // It is deleted first, or it might load the rules again.
        { parent: this, dependsOn: firewall },
      );
    const { modules, parameters } = plan;
    const kernel =
      Object.keys(parameters).length === 0
        ? []
        : [new Kernel(name, { access, set: "90-croft", modules, parameters }, onPackages)];
    // The kubelet does not start on a host with swap.
    const noSwap = plan.clusterNode ? [new NoSwap(name, { access }, onPackages)] : [];

    // Includes the firewall: it must be up before anything starts to listen that is not meant for
    // everybody.
    this.ready = [machine, packages, names, time, ...firewall, ...kernel, ...noSwap];
    this.registerOutputs({});
  }
}

function anyVersion(packages: readonly string[]): Record<string, string> {
  return Object.fromEntries(packages.map((name) => [name, ""]));
}

/** Arguments of a component that a layer creates once on each of its hosts. */
export interface HostPartArgs {
  readonly host: ManagedHost;
  readonly artifacts: ArtifactSources;
}

const watchdogUnit = "croft-firewall-watchdog.service";

/**
 * Loads the firewall again after `nft flush ruleset`, which every start, reload and stop of
 * nftables.service runs. A firewall whose unit was stopped stays off.
 *
 * @param ruleUnits those whose rules are then gone too
 */
function renderWatchdog(ruleUnits: readonly string[]): string {
  const repair = [
    `systemctl --quiet is-active ${unit}`,
    `systemctl reload ${unit}`,
    ...ruleUnits.map((other) => `systemctl --no-block try-restart ${other}`),
  ].join(" && ");
  return `[Unit]
Description=Croft: restores the firewall after its rules were flushed
After=${unit}

[Service]
ExecStart=/bin/sh -c 'while sleep 3; do nft list table ${table} >/dev/null 2>&1 || { ${repair}; }; done'
Restart=always

[Install]
WantedBy=multi-user.target
`;
}
