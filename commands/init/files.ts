import { stringify } from "yaml";
import { versions } from "../../artifacts/versions";
import { defaultsYear } from "../../inventory/defaults";
import { isPublic, parseAddress } from "../../inventory/network";
import { onOneLine } from "../../inventory/one-line";
import { localBackend } from "../local-backend";

/** A machine of the new site, as far as its owner has described it. */
export interface NewHost {
  readonly name: string;
  readonly address: string;
  /** What the workstation connects to, if not to `address`. */
  readonly ssh?: string;
  readonly port?: number;
  readonly jump?: string;
  readonly user?: string;
  readonly architecture?: string;
  readonly roles: readonly string[];
  /** Paths under /dev/disk/by-id/. */
  readonly disks: readonly string[];
  /** Its public host key, once confirmed. */
  readonly hostKey?: string;
  /** Detected facts, which become comments in the inventory. */
  readonly notes?: readonly string[];
}

/** The fields of `backups` that the user chooses. */
export type BackupChoice = { readonly to: string; readonly hostKey?: string } | "none";

/** The field of `monitoring.alerts` that the user chooses. */
export type AlertChoice =
  | { readonly webhook: string }
  | { readonly discord: true }
  | { readonly telegram: { readonly chat: number } };

/** The fields of `web` for a domain that the user owns. */
export interface DomainChoice {
  readonly domain: string;
  readonly dnsProvider: string;
}

/** How clients find the site. */
interface Naming {
  readonly virtualIp?: string | undefined;
  readonly web?: DomainChoice | undefined;
}

export const cephMountPoint = "/srv/home";

/** A file of a new site: its path in the project's folder, and its text. */
export type Files = Readonly<Record<string, string>>;

/**
 * The newest release that the lab has. The schema's default stays older, so that no site is
 * upgraded unasked.
 */
const containerd = "2.3.9";

/** The files that every project has, whatever its sites. @param croft where npm gets Croft from */
export function projectFiles(croft: string, withBackend = false): Files {
  return {
    "package.json": `${JSON.stringify({ private: true, dependencies: { croft } }, undefined, 2)}\n`,
    "Pulumi.yaml": `name: croft
description: A home datacentre as one dependency graph
runtime:
  name: nodejs
  options:
    typescript: false
options:
  # Refresh before every preview and update, so that drift also shows in the resources of other providers.
  refresh: always
plugins:
  providers:
    - name: croft
      path: node_modules/croft/provider/bin
${withBackend ? localBackend.settings : ""}`,
    ...(withBackend && { [localBackend.ignoreFile]: localBackend.ignored }),
    // Not `main` in Pulumi.yaml: the engine would start everything in that folder, and look for
    // charts there.
    "index.js": `// The program that Pulumi runs. The site is described in stacks/.
module.exports = require("croft");
`,
    ".gitignore": "node_modules/\n.lab/\nrestored/\n",
  };
}

export const stackFile = (site: string): Files => ({
  [`Pulumi.${site}.yaml`]: `config:\n  croft:inventory: stacks/${site}.yaml\n`,
});

/**
 * The files of one site. Unconfirmed host keys are left out.
 * @param schema path of the inventory's schema from `stacks/`, for editors
 */
export function siteFiles(
  site: string,
  machines: readonly NewHost[],
  schema: string,
  complete?: BackupChoice,
  receiver?: AlertChoice,
  naming: Naming = {},
): Files {
  const hosts = receiver ? withMonitoring(withRoles(machines)) : withRoles(machines);
  return {
    ...stackFile(site),
    [`stacks/${site}.yaml`]: renderInventory(site, hosts, schema, complete, receiver, naming),
  };
}

/**
 * For machines that were not inspected. If none has a role, they all form a cluster, with one or
 * three of them as control planes.
 */
function withRoles(machines: readonly NewHost[]): readonly NewHost[] {
  if (machines.some(({ roles }) => roles.length > 0)) return machines;
  const controlPlanes = machines.length < 3 ? 1 : 3;
  return machines.map((machine, index) => ({
    ...machine,
    roles: index < controlPlanes ? ["control-plane", "worker"] : ["worker"],
  }));
}

/**
 * Alerts need a monitoring host. Unless the caller has chosen one, it is the machine with the data.
 */
function withMonitoring(machines: readonly NewHost[]): readonly NewHost[] {
  if (machines.some(({ roles }) => roles.includes("monitoring"))) return machines;
  const name = dataHostOf(machines) ?? machines[0]!.name;
  return machines.map((machine) =>
    machine.name === name ? { ...machine, roles: [...machine.roles, "monitoring"] } : machine,
  );
}

function renderInventory(
  site: string,
  machines: readonly NewHost[],
  schema: string,
  complete?: BackupChoice,
  receiver?: AlertChoice,
  { virtualIp, web }: Naming = {},
): string {
  const having = (...roles: string[]) =>
    machines.filter((machine) => roles.some((role) => machine.roles.includes(role))).length;
  const architectures = [...new Set(machines.map(({ architecture = "amd64" }) => architecture))];
  const someAway = machines.some(({ address }) => isPublic(address));
  return [
    `# yaml-language-server: $schema=${schema}
# The inventory of ${site}. node_modules/croft/docs/reference/inventory.md describes every field.
site: ${site}

# The format of this file: a firewall, a hardened cluster, isolated releases, private web apps and backups of every release.
defaults: ${defaultsYear}

# Settings that several hosts share. Roles, users and labels can be set here too.
classes:
${architectures.map((name) => `  ${name}:\n    architecture: ${name}\n`).join("")}
hosts:
${machines.map((machine, index) => renderHost(machine, index, someAway)).join("")}
# The encrypted network that connects them, with an address for each.
mesh:
  kind: wireguard
  network: 10.66.0.0/24
`,
    having("control-plane", "worker") > 0 &&
      `
kubernetes:
  version: v${versions.kubernetes}
  containerd: ${containerd}
${virtualIp ? `  # The virtual IP of the API and the web apps. It moves to another machine when one fails.\n  address: ${onOneLine(virtualIp)}\n` : ""}  # Releases do not wait for each other, unless they say \`after\`. This many are installed at a time.
  parallelReleases: ${parallelReleases(machines)}
`,
    having("worker") > 0 &&
      `
# HTTPS for each release that has a \`page\`. Only the home network and the mesh may visit, unless it says \`from: internet\`.
${web ? renderOwnDomain(web) : renderInternalDomain(site)}`,
    having("storage") > 0 &&
      `
# Ceph, with one filesystem that every node of the cluster mounts.
storage:
  version: ${versions.ceph}
  replicas: ${Math.min(3, having("storage"))}
  filesystem:
    mountPoint: ${cephMountPoint}
${having("worker") > 1 ? "  # The pods of a lost node start on the others after three minutes.\n  failover: {}\n" : ""}`,
    having("monitoring") > 0 &&
      `
monitoring:
  keep: 90d
${receiver ? stringify({ alerts: receiver }, { lineWidth: 0 }).replace(/^(?=.)/gm, "  ") : ""}`,
    ...(complete ? completingSections(machines, complete) : []),
  ]
    .filter((part) => part !== false)
    .join("");
}

const renderInternalDomain = (site: string) =>
  `# The domain itself has a start page, with the web apps and the root certificate.
web:
  domain: ${site}.internal
  certificates: own
`;

const renderOwnDomain = ({ domain, dnsProvider }: DomainChoice) =>
  `web:
  domain: ${domain}
  # One wildcard certificate by DNS-01, which needs no open port.
  certificates: letsencrypt
  dnsProvider: ${dnsProvider}
  # The domain itself has a page with the web apps.
  startPage: true
`;

/** The worker that gets the volumes; undefined with Ceph. */
export function dataHostOf(machines: readonly NewHost[]): string | undefined {
  if (machines.some(({ roles }) => roles.includes("storage"))) return undefined;
  const workers = withRoles(machines).filter(({ roles }) => roles.includes("worker"));
  return (workers.find(({ address }) => !isPublic(address)) ?? workers[0])?.name;
}

function completingSections(machines: readonly NewHost[], backups: BackupChoice) {
  const servers = machines
    .filter(({ address }) => parseAddress(address) && !isPublic(address))
    .slice(0, 2);
  const dataHost = dataHostOf(machines);
  return [
    servers.length > 0 &&
      `
# DNS servers for the site's names. The router hands out their addresses.
dns:
  hosts: [${servers.map(({ name }) => name).join(", ")}]
`,
    machines.some(({ roles }) => roles.includes("worker")) &&
      (dataHost === undefined
        ? "\n# Volumes are on the CephFS.\nvolumes: {}\n"
        : `
# The volumes of a container or chart are on the disk of its \`host\`, or else of this one. The release's other containers
# run there too, so that it needs no second machine.
volumes:
  defaultHost: ${dataHost}
`),
    backups !== "none" &&
      `
# Every night: /etc and /home of each host, the cluster, and the volumes of every release.
backups:
  to: ${onOneLine(backups.to)}
${backups.hostKey ? `  hostKey: ${backups.hostKey}\n` : ""}`,
  ];
}

/**
 * Two for each worker that is probably a Raspberry Pi, four for each other. At most eight, since
 * each is a Helm run on the workstation.
 */
function parallelReleases(machines: readonly NewHost[]): number {
  const shares = machines
    .filter(({ roles }) => roles.includes("worker"))
    .map(({ architecture }) => (architecture === "arm64" ? 2 : 4));
  return Math.min(8, shares.reduce((sum: number, share) => sum + share, 0) || 2);
}

function renderHost(machine: NewHost, index: number, someAway: boolean): string {
  const { name, address, architecture = "amd64", roles, disks, hostKey, notes = [] } = machine;
  const facing = isPublic(address) ? "facing: internet # it gets a firewall" : "behind: home";
  const lines = [
    ...notes.map((note) => `# ${note}`),
    `class: ${architecture}`,
    `address: ${address}`,
    `mesh: 10.66.0.${index + 1}`,
    ...(hostKey === undefined ? [] : [`hostKey: ${hostKey}`]),
    ...(["ssh", "port", "user", "jump"] as const).flatMap((field) =>
      machine[field] === undefined ? [] : `${field}: ${machine[field]}`,
    ),
    ...(someAway ? [facing] : []),
    `roles: [${roles.join(", ")}]`,
    ...(disks.length === 0 ? [] : ["disks:", ...disks.map((disk) => `  - ${disk}`)]),
  ];
  return `  ${name}:\n${lines.map((line) => `    ${line}\n`).join("")}`;
}
