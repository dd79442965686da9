import { z } from "zod";
import { quoted, shown } from "../../inventory/one-line";
import {
  dnsLabel,
  labelPattern,
  labelReason,
  mountPoint,
  text,
  version,
} from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { sortedEntries } from "../../inventory/sorted-entries";

export interface Storage {
  /** Ceph release, "20.2.4". */
  readonly version: string;
  /** Copies of every object. */
  readonly replicas: number;
  /** Host of the third monitor beside two storage hosts; false: none. @default absent: Croft chooses */
  readonly tiebreaker?: string | false;
  /** The one CephFS, mounted on every cluster node at `mountPoint`. */
  readonly filesystem: Filesystem;
  /** Buckets for programs that speak S3. @default absent: none */
  readonly objects?: Objects;
  /** In name order. @default absent: none */
  readonly virtualDisks?: readonly VirtualDisk[];
  /**
   * What may be destroyed, sorted. The site's name allows `pulumi destroy` to erase all of Ceph; a disk's id allows
   * wiping that disk when it is removed, and so does the name of a virtual disk. @default nothing
   */
  readonly erase: readonly string[];
}

export interface Filesystem {
  readonly name: string;
  readonly mountPoint: string;
  /**
   * Directories created on it, by path relative to its root, parents before children. `owner` is a numeric user
   * id, the same on every node and in every pod.
   */
  readonly directories: Readonly<Record<string, { readonly owner: number }>>;
  /** Names of the roaming peers that may mount it, each with a key of its own; sorted. */
  readonly peers: readonly string[];
}

export interface Objects {
  /** Names of the users, each with keys of its own; sorted. */
  readonly users: readonly string[];
}

/** A disk whose data are in Ceph, and which one host at a time has mounted. */
export interface VirtualDisk {
  readonly name: string;
  readonly sizeGiB: number;
  readonly host: string;
  readonly mountPoint: string;
}

export const defaults = {
  /** Two copies can be lost without losing data. Also Ceph's default. */
  replicas: 3,
  filesystem: "home",
} as const;

/** What messages and the reference offer. */
export const exampleVersion = "20.2.4";

/** The filesystem's metadata servers and its client have the same name. @see cephadm, MDSSpec; Ceph, "User Management" */
const filesystemName = text((value) => {
  const reason = labelReason(value);
  if (reason !== undefined) return reason;
  if (/^\d/.test(value))
    return `${quoted(value)} begins with a digit, which Ceph's metadata servers refuse; begin it with a letter`;
  return value === "admin" || value.startsWith("bootstrap-")
    ? `${quoted(value)} is Ceph's own user, which the filesystem's client would replace; choose another name`
    : undefined;
}).meta({ pattern: labelPattern.source });

const directory = z
  .strictObject({
    owner: z
      .int()
      .min(0)
      .max(4294967294)
      .describe("Numeric user ID of its owner.")
      .meta({ examples: [65532] }),
  })
  .describe("A directory, by its path relative to the filesystem's root.");

const diskSize = text((value) => {
  if (/^[1-9](\d{0,5}G|\d{0,2}T)i$/.test(value)) return undefined;
  const [, meant] = /^([1-9](?:\d{0,5}g|\d{0,2}t))i?b?$/i.exec(value.replace(" ", "")) ?? [];
  const advice = meant === undefined ? "one like 100Gi" : `${meant.toUpperCase()}i`;
  return `${shown(value)} is not a disk's size in whole Gi or Ti; write ${advice}`;
});

const virtualDisk = z
  .strictObject({
    size: diskSize
      .describe("In whole Gi or Ti. It can grow, but not shrink. Only what is written takes space.")
      .meta({ examples: ["100Gi"] }),
    host: z
      .string()
      .describe("The host that has it, of any role. Write another to move it there with its data.")
      .meta({ examples: ["nas"] }),
    mountPoint: mountPoint
      .describe(
        "Where that host mounts it: an empty or new folder, outside the system's and other mounts.",
      )
      .meta({ examples: ["/srv/vault"] }),
  })
  .describe("A disk with ext4, by its name.");

const words = z
  .strictObject({
    version: version(/^(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}$/, exampleVersion)
      .describe("Version of all Ceph daemons.")
      .meta({ examples: [exampleVersion] }),
    replicas: z
      .int()
      .min(1)
      .max(7)
      .optional()
      .describe("Copies of every object, each on a different host.")
      .meta({ default: defaults.replicas }),
    tiebreaker: z
      .union([dnsLabel, z.literal(false)], {
        error: "is neither a host's name nor false; write one of these, or remove it",
      })
      .optional()
      .describe(
        "With two storage hosts: the host of the third monitor, or `false` for a single monitor. By default Croft chooses one ([volumes.md](volumes.md#two-storage-hosts)).",
      )
      .meta({ examples: ["edge"] }),
    filesystem: z
      .strictObject({
        name: filesystemName
          .optional()
          .describe("Name of the CephFS. Must begin with a letter.")
          .meta({ default: defaults.filesystem }),
        mountPoint: mountPoint
          .describe(
            "Where every cluster node mounts it. Only letters, digits and . _ - between the slashes; not in a system folder, and not over the SSH login keys (`/home/USER/.ssh`).",
          )
          .meta({ examples: ["/srv/home"] }),
        directories: z
          .record(z.string(), directory)
          .optional()
          .describe(
            "Directories to create on it, by path relative to its root. One removed from here is kept.",
          )
          .meta({ examples: [{ visits: { owner: 65532 } }] }),
        peers: z
          .array(z.string())
          .optional()
          .describe(
            "Names of `peers` that may mount it over the mesh. Each gets its own key, in the stack's outputs.",
          )
          .meta({ examples: [["laptop"]] }),
      })
      .describe("The one shared filesystem."),
    objects: z
      .strictObject({
        users: z
          .array(dnsLabel)
          .describe(
            "Names of its users. Each gets an access key and a secret key, in the stack's outputs, and sees only its own buckets. One removed from here loses its keys, and its buckets are kept.",
          )
          .meta({ examples: [["photos", "backups"]] }),
      })
      .optional()
      .describe(
        "Buckets for programs that speak S3 ([volumes.md](volumes.md#object-storage)). If this section is removed, the buckets are kept, unless `erase` has the site's name.",
      ),
    virtualDisks: z
      .record(z.string(), virtualDisk)
      .optional()
      .describe(
        "Disks from the cluster (RBD), each for one host at a time ([virtual-disks.md](virtual-disks.md)). One removed from here keeps its data, unless `erase` has its name or the site's.",
      )
      .meta({ examples: [{ vault: { size: "100Gi", host: "nas", mountPoint: "/srv/vault" } }] }),
    erase: z
      .array(z.string())
      .optional()
      .describe(
        "What may be destroyed: the site's name lets `pulumi destroy` erase all of Ceph; a disk's path, or a virtual disk's name, lets that disk be wiped when it is removed. Takes effect after the next `pulumi up`.",
      )
      .meta({ examples: [["home"]] }),
  })
  .describe("Ceph on the hosts with the role storage, below Kubernetes and independent of it.");

export const storageSection = section(
  words.optional(),
  (storage): Storage | undefined =>
    storage && {
      version: storage.version,
      replicas: storage.replicas ?? defaults.replicas,
      ...(storage.tiebreaker !== undefined && { tiebreaker: storage.tiebreaker }),
      filesystem: {
        name: storage.filesystem.name ?? defaults.filesystem,
        mountPoint: storage.filesystem.mountPoint,
        directories: Object.fromEntries(sortedEntries(storage.filesystem.directories)),
        peers: [...(storage.filesystem.peers ?? [])].sort(),
      },
      ...(storage.objects && { objects: { users: [...storage.objects.users].sort() } }),
      ...(storage.virtualDisks && {
        virtualDisks: sortedEntries(storage.virtualDisks).map(([name, { size, ...place }]) => ({
          name,
          sizeGiB: parseInt(size) * (size.endsWith("Ti") ? 1024 : 1),
          ...place,
        })),
      }),
      erase: [...(storage.erase ?? [])].sort(),
    },
);
