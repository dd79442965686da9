import { z } from "zod";
import { defaults } from "../defaults";
import { quoted, shown } from "../one-line";
import { labels, taint } from "./kubernetes";
import { power } from "./power";
import { hostKey } from "./ssh-key";
import { addressOrName, dnsLabel, ipAddress, port, sshAddress, text, word } from "./texts";

export const architectures = ["amd64", "arm64"] as const;
export const roles = ["load-balancer", "control-plane", "worker", "storage", "monitoring"] as const;
export const states = ["present", "offline", "stopped"] as const;
export const facings = ["home", "internet"] as const;

/** Each of them would remove chrony, and the next run would remove it in turn. */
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
  architecture: word(architectures)
    .optional()
    .describe(
      "Architecture of the userland (a 32-bit one can run on a 64-bit kernel). Required, here or in the class.",
    )
    .meta({ examples: ["amd64"] }),
  roles: z
    .array(word(roles))
    .optional()
    .describe(
      "What the host does: `load-balancer` fronts the API and the exposed releases, `control-plane` and `worker` form the cluster, `storage` gives its disks to Ceph, `monitoring` watches the site (with a `monitoring` section). Without a role, it is only a member of the mesh.",
    )
    .meta({ examples: [["control-plane", "worker"]] }),
  port: port
    .optional()
    .describe("TCP port of its SSH server. Ceph connects to storage hosts on port 22 only.")
    .meta({ default: defaults.sshPort }),
  user: text((value) =>
    // Names from a directory service are allowed too; they have dots and capitals.
    /^[a-z_][a-z0-9_.-]{0,31}$/i.test(value)
      ? undefined
      : `${quoted(value)} is not a user name; write one like root`,
  )
    .optional()
    .describe("User that SSH logs in as. Any other than root needs passwordless sudo.")
    .meta({ default: defaults.user }),
  facing: word(facings)
    .optional()
    .describe(
      "`internet`: a firewall blocks everything from outside the mesh except SSH, the mesh itself and, on a load balancer, the exposed releases. `home`: its network is trusted, so there is no firewall. Required if `address` is a public IPv4 address and there is no `behind`.",
    )
    .meta({ default: defaults.facing }),
  packages: z
    .array(debianPackage)
    .optional()
    .describe(
      "[Packages](scripts.md#packages) of the distribution to install besides Croft's own. One that you take off the list stays installed.",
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
    "What all hosts of a class have in common. A host may repeat it but not contradict it.",
  );

/**
 * Characters that udev keeps in such a name; it writes the others as \\x and two digits.
 * @see systemd, devnode_acl and util_replace_chars
 */
const diskName = /^[\w#+\-.:=@\\]+$/;

/** Names of LVM, encryption and software RAID devices. A multipath device is a whole disk nevertheless. */
const madeOfDisks = /^(dm-(?!uuid-mpath-)|md-|lvm-pv-uuid-)/;

const disk = text((value) => {
  if (!value.startsWith("/dev/disk/by-id/")) {
    return `${shown(value)} is not a stable disk name; write the disk's path under /dev/disk/by-id/ (see \`ls -l /dev/disk/by-id\` on the host)`;
  }
  const name = value.slice("/dev/disk/by-id/".length);
  if (!diskName.test(name) || name.startsWith("."))
    return `${shown(value)} is not a disk's path; write /dev/disk/by-id/NAME`;
  if (madeOfDisks.test(name))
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
      .describe("Name of its class.")
      .meta({ examples: ["node"] }),
    address: sshAddress
      .describe("Its address or name on the local network, used by SSH and by the mesh.")
      .meta({ examples: ["192.168.1.11"] }),
    ssh: addressOrName
      .optional()
      .describe(
        "Its address or name for SSH alone, if your workstation has to use another than the mesh. `port` belongs to it.",
      )
      .meta({ examples: ["home.example.org"] }),
    mesh: ipAddress("10.66.0.1")
      .describe("Its address in the mesh, also used inside the cluster.")
      .meta({ examples: ["10.66.0.11"] }),
    hostKey: hostKey
      .optional()
      .describe(
        "Its pinned public SSH host key (ed25519). Required, here or in an overlay: no key is trusted on first use.",
      )
      .meta({ examples: ["ssh-ed25519 AAAAC3Nza..."] }),
    jump: z
      .string()
      .optional()
      .describe(
        "Name of the SSH jump host, if it cannot be reached directly; `address` is then the one that the jump host connects to. Both host keys are pinned.",
      )
      .meta({ examples: ["gate"] }),
    behind: dnsLabel
      .optional()
      .describe(
        "Your name for the NAT router that it is behind. Hosts behind the same router connect to each other at `address`. It can connect to others only if they are behind no router; one of those relays its traffic to the rest. Required at home if another host faces the internet and WireGuard connects a peer that may be anywhere.",
      )
      .meta({ examples: ["home"] }),
    state: word(states)
      .optional()
      .describe(
        "`offline`: continue without it for now. It stays a member of everything, but nothing new can be created on it, and on a site with `volumes` its pods start elsewhere. Before you remove a dead machine, declare it offline and run `pulumi up`. `stopped`: `pulumi up` drains it, shuts it down and cuts its [power](power.md#one-host), and switches it on again once the line is gone.",
      )
      .meta({ default: defaults.state }),
    disks: z
      .array(disk)
      .optional()
      .describe(
        "Whole disks for storage; one that is not empty is refused. Use stable paths: names like /dev/sdb can change at boot.",
      )
      .meta({ examples: [["/dev/disk/by-id/ata-ST4000VN008_ZDH1ABCD"]] }),
    power: power.optional(),
    ...shared,
  })
  .describe("A managed host. Its key is the machine's hostname, and its identity everywhere.");

export const peer = z
  .strictObject({
    mesh: ipAddress("10.66.0.100")
      .describe("Its address in the mesh.")
      .meta({ examples: ["10.66.0.100"] }),
    behind: dnsLabel
      .optional()
      .describe(
        "Only for a peer that never leaves the network behind this router: it reaches the hosts there at their `address`. Any other peer connects to hosts behind no router, and one of those relays its traffic to the rest.",
      )
      .meta({ examples: ["home"] }),
  })
  .describe(
    "A member of the mesh that is not managed and has no fixed address: a laptop, a phone.",
  );

export const neighbour = z
  .strictObject({
    address: ipAddress("192.168.1.5")
      .describe(
        "Its fixed address. If it is one of the `peers` too, this may be its address in the mesh.",
      )
      .meta({ examples: ["192.168.1.5"] }),
    exporter: port
      .optional()
      .describe("Port at which it tells metrics to Prometheus, like node exporter's 9100.")
      .meta({ examples: [9100] }),
  })
  .describe("A machine that Croft does not manage.");
