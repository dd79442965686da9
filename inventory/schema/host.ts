import { z } from "zod";
import { defaults } from "../defaults";
import { quoted, shown } from "../one-line";
import { labels, taint } from "./kubernetes";
import { power } from "./power";
import { hostKey } from "./ssh-key";
import { addressOrName, dnsLabel, ipAddress, port, sshAddress, text, oneOf } from "./texts";

export const architectures = ["amd64", "arm64"] as const;
export const roles = ["load-balancer", "control-plane", "worker", "storage", "monitoring"] as const;
export const states = ["present", "offline", "stopped"] as const;
export const facings = ["home", "internet"] as const;

/** Installing one of these would remove chrony, and the next run would remove it in turn. */
const timeDaemons = ["ntp", "ntpsec", "openntpd", "systemd-timesyncd"];

const debianPackage = text((value) => {
  if (timeDaemons.includes(value))
    return `${value} would replace chrony, which keeps the time on every host; remove it`;
  // To apt, a final hyphen means that the package is to be removed.
  return /^[a-z0-9][a-z0-9+.-]*[a-z0-9+]$/.test(value)
    ? undefined
    : `${quoted(value)} is not the name of one package; write one like htop, without a version`;
});

/** Fields that a class can set for all its hosts, and a host for itself. */
const shared = {
  architecture: oneOf(architectures)
    .optional()
    .describe(
      "Architecture of the userland, which can differ from the kernel's: a 32-bit userland can run on a 64-bit " +
        "kernel. Required on the host or in its class. `arm64` is experimental.",
    )
    .meta({ examples: ["amd64"] }),
  roles: z
    .array(oneOf(roles))
    .optional()
    .describe(
      "The host's roles. `load-balancer` proxies the Kubernetes API and the exposed releases, `control-plane` and " +
        "`worker` form the cluster, `storage` provides disks to Ceph, and `monitoring` runs Prometheus (with a " +
        "`monitoring` section). A host without a role is only a member of the mesh.",
    )
    .meta({ examples: [["control-plane", "worker"]] }),
  port: port
    .optional()
    .describe("TCP port of the host's SSH server. Ceph connects to storage hosts on port 22 only.")
    .meta({ default: defaults.sshPort }),
  user: text((value) =>
    // Names from a directory service are allowed too; they have dots and capitals.
    /^[a-z_][a-z0-9_.-]{0,31}$/i.test(value)
      ? undefined
      : `${quoted(value)} is not a user name; write one like root`,
  )
    .optional()
    .describe("SSH login user. A user other than root needs passwordless sudo.")
    .meta({ default: defaults.user }),
  facing: oneOf(facings)
    .optional()
    .describe(
      "The network that the host is exposed to, which selects its [firewall](../concepts/security.md#the-defaults). " +
        "Required if `address` is a public IPv4 address and `behind` is not set.",
    )
    .meta({ default: defaults.facing }),
  packages: z
    .array(debianPackage)
    .optional()
    .describe(
      "Distribution packages to install in addition to those that Croft needs. Removing a " +
        "package from the list does not uninstall it.",
    )
    .meta({ examples: [["htop", "vim"]] }),
  labels: labels.optional(),
  taints: z
    .array(taint)
    .optional()
    .describe("Kubernetes taints: key=value:Effect or key:Effect.")
    .meta({ examples: [["dedicated=camera:NoSchedule"]] }),
};

export const hostClass = z
  .strictObject(shared)
  .describe(
    "Settings shared by all hosts of a class. A host may repeat them but not override them.",
  );

/**
 * Characters that udev keeps in such a name; it writes the others as \\x and two digits.
 * @see systemd, devnode_acl and util_replace_chars
 */
const diskName = /^[\w#+\-.:=@\\]+$/;

/**
 * Names of LVM, encryption and software RAID devices. A multipath device is a whole disk
 * nevertheless.
 */
const virtualDevice = /^(dm-(?!uuid-mpath-)|md-|lvm-pv-uuid-)/;

const disk = text((value) => {
  if (!value.startsWith("/dev/disk/by-id/")) {
    return `${shown(value)} is not a stable disk name; write the disk's path under /dev/disk/by-id/ (see \`ls -l /dev/disk/by-id\` on the host)`;
  }
  const name = value.slice("/dev/disk/by-id/".length);
  if (!diskName.test(name) || name.startsWith("."))
    return `${shown(value)} is not a disk's path; write /dev/disk/by-id/NAME`;
  if (virtualDevice.test(name))
    return `${value} is an LVM, encryption or RAID device, but storage needs whole disks; write a name that begins with ata-, nvme-, wwn- or similar`;
  const whole = value.replace(/-part\d+$/, "");
  return whole === value
    ? undefined
    : `${value} is a partition, but storage needs whole disks; write ${whole}`;
}).meta({ pattern: "^/dev/disk/by-id/[^/]+$" });

export const host = z
  .strictObject({
    class: z
      .string()
      .describe("Name of the host's class.")
      .meta({ examples: ["node"] }),
    address: sshAddress
      .describe("IP address or DNS name on the local network, used by SSH and by the mesh.")
      .meta({ examples: ["192.168.1.11"] }),
    ssh: addressOrName
      .optional()
      .describe(
        "IP address or DNS name for SSH only, if your workstation cannot use `address`. `port` then applies to this " +
          "address.",
      )
      .meta({ examples: ["home.example.org"] }),
    mesh: ipAddress("10.66.0.1")
      .describe("The host's IP address in the mesh, which is also its address inside the cluster.")
      .meta({ examples: ["10.66.0.11"] }),
    hostKey: hostKey
      .optional()
      .describe(
        "The pinned public SSH host key (ed25519). Required here or in an overlay, because no key is trusted on first " +
          "use.",
      )
      .meta({ examples: ["ssh-ed25519 AAAAC3Nza..."] }),
    jump: z
      .string()
      .optional()
      .describe(
        "Name of the SSH jump host, if this host cannot be reached directly. The jump host then connects to " +
          "`address`. Both host keys are pinned.",
      )
      .meta({ examples: ["gate"] }),
    behind: dnsLabel
      .optional()
      .describe(
        "Your name for the NAT router that the host is behind. Hosts behind the same router connect at `address`. " +
          "Between different routers, WireGuard relays through the `endpointHost`, or else the first running host by " +
          "name without `behind`.",
      )
      .meta({ examples: ["home"] }),
    state: oneOf(states)
      .optional()
      .describe(
        "`offline`: Croft skips the host for now. It keeps all its memberships, but nothing new can be created on it, " +
          "and on a site with `volumes` or `storage` its pods are rescheduled. Before you remove a dead machine, declare it offline " +
          "and run `npx croft up`. `stopped`: `npx croft up` drains the host, shuts it down and cuts its " +
          "[power](../guides/power.md#one-host). Remove the field to have it powered on again.",
      )
      .meta({ default: defaults.state }),
    disks: z
      .array(disk)
      .optional()
      .describe(
        "Whole disks for Ceph. A disk that is not empty is refused. Use stable paths, because names like /dev/sdb can " +
          "change at boot.",
      )
      .meta({ examples: [["/dev/disk/by-id/ata-ST4000VN008_ZDH1ABCD"]] }),
    power: power.optional(),
    ...shared,
  })
  .describe("A managed host. `NAME` is the machine's hostname, and identifies it everywhere.");

export const peer = z
  .strictObject({
    mesh: ipAddress("10.66.0.100")
      .describe("The peer's IP address in the mesh.")
      .meta({ examples: ["10.66.0.100"] }),
    behind: dnsLabel
      .optional()
      .describe(
        "Name of the NAT router, only for a peer that never leaves its network. It then reaches the hosts there " +
          "without a relay, and gets no DNS servers from the mesh.",
      )
      .meta({ examples: ["home"] }),
  })
  .describe(
    "An unmanaged member of the mesh without a fixed address, such as a laptop or a phone.",
  );

export const neighbour = z
  .strictObject({
    address: ipAddress("192.168.1.5")
      .describe(
        "The machine's static IP address. If it is also one of the `peers`, this may be its mesh address.",
      )
      .meta({ examples: ["192.168.1.5"] }),
    exporter: port
      .optional()
      .describe(
        "Port on which the machine exposes Prometheus metrics, such as 9100 for node exporter. Alerts then treat it like a host.",
      )
      .meta({ examples: [9100] }),
  })
  .describe("A machine that Croft does not manage.");
