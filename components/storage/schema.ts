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
import { sorted, sortedEntries, sortedMapping } from "../../inventory/sorted-entries";

export type Storage = NonNullable<ReturnType<typeof storageSection.facts>>;
export type Filesystem = Storage["filesystem"];
export const defaults = {
  /** Two copies can be lost without losing data. Also Ceph's default. */
  replicas: 3,
  filesystem: "home",
  /**
   * Long enough for a switch to restart, and short enough for an application to be back within five
   * minutes.
   */
  failoverSeconds: 180,
} as const;

/** The example in messages and in the reference. */
export const exampleVersion = "20.2.6";

/**
 * The filesystem's metadata servers and its client have the same name.
 * @see cephadm, MDSSpec; Ceph, "User Management"
 */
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
      .describe("Size in whole Gi or Ti. It can grow but not shrink. Only written data take space.")
      .meta({ examples: ["100Gi"] }),
    host: z
      .string()
      .describe("The host that mounts the disk, of any role. Change it to move the disk.")
      .meta({ examples: ["nas"] }),
    mountPoint: mountPoint
      .describe(
        "Mount point on that host: an empty or new folder, outside system folders and other mounts.",
      )
      .meta({ examples: ["/srv/vault"] }),
  })
  .describe("A virtual disk, formatted with ext4.");

const schema = z
  .strictObject({
    version: version(/^(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}$/, exampleVersion)
      .describe("Version of all Ceph daemons.")
      .meta({ examples: [exampleVersion] }),
    replicas: z
      .int()
      .min(1)
      .max(7)
      .default(defaults.replicas)
      .describe("Number of replicas of every object, each on a different host."),
    tiebreaker: z
      .union([dnsLabel, z.literal(false)], {
        error: "is neither a host's name nor false; write one of these, or remove it",
      })
      .optional()
      .describe(
        "With [two storage hosts](../guides/ceph.md#two-storage-hosts): the host of the third monitor, or `false` for a " +
          "single one. By default, a control plane or else a worker.",
      )
      .meta({ examples: ["edge"] }),
    filesystem: z
      .strictObject({
        name: filesystemName
          .default(defaults.filesystem)
          .describe("Name of the CephFS. Must begin with a letter."),
        mountPoint: mountPoint
          .describe(
            "Mount point on every node, outside system folders and without hiding a user's `.ssh`.",
          )
          .meta({ examples: ["/srv/home"] }),
        directories: z
          .record(z.string(), directory)
          .overwrite(sortedMapping)
          .default({})
          .describe(
            "Directories to create, by path relative to the filesystem's root. Removing an entry does not delete the " +
              "directory.",
          )
          .meta({ examples: [{ visits: { owner: 65532 } }] }),
        peers: z
          .array(z.string())
          .overwrite(sorted)
          .default([])
          .describe(
            "Names of the `peers` that may mount the filesystem over the mesh. Each gets its own key, which is in the " +
              "stack outputs.",
          )
          .meta({ examples: [["laptop"]] }),
      })
      .describe("The site's shared filesystem (CephFS)."),
    failover: z
      .strictObject({
        // Healthy kubelets can be silent for most of a minute when an API server dies. After more
        // than the maximum, Kubernetes would evict the pods before their node is fenced.
        afterSeconds: z
          .int()
          .min(60)
          .max(300)
          .default(defaults.failoverSeconds)
          .describe("How long a node may be silent before it is fenced."),
      })
      .optional()
      .describe(
        "[Automatic failover](../guides/ceph.md#failover): a node that is lost is fenced off the CephFS, and its pods start on other " +
          "nodes. Write `{}` for the defaults.",
      ),
    objects: z
      .strictObject({
        users: z
          .array(dnsLabel)
          .overwrite(sorted)
          .describe(
            "Names of the S3 users. Each sees only its own buckets. Removing one revokes its keys, and keeps its buckets " +
              "for its return.",
          )
          .meta({ examples: [["photos", "backups"]] }),
      })
      .optional()
      .describe(
        "S3-compatible [object storage](../guides/s3-and-virtual-disks.md#object-storage). Removing this section does not delete " +
          "the buckets, unless `erase` lists the site's name.",
      ),
    virtualDisks: z
      .record(z.string(), virtualDisk)
      .optional()
      .describe(
        "[Virtual disks](../guides/s3-and-virtual-disks.md#virtual-disks) (RBD) by name, each mounted on one host at a time. " +
          "Removing an entry does not delete its data, unless `erase` lists its name or the site's name.",
      )
      .meta({ examples: [{ vault: { size: "100Gi", host: "nas", mountPoint: "/srv/vault" } }] }),
    erase: z
      .array(z.string())
      .overwrite(sorted)
      .default([])
      .describe(
        "Data that Croft may destroy. The site's name lets `pulumi destroy` erase all of Ceph. A disk's path or a " +
          "virtual disk's name lets that disk be wiped when it is removed. An entry takes effect after the next `pulumi " +
          "up`.",
      )
      .meta({ examples: [["home"]] }),
  })
  .describe(
    "Ceph, on the hosts with the role `storage`. It runs outside Kubernetes and does not depend on it.",
  );

export const storageSection = section("storage", schema.optional(), (storage) => {
  if (storage === undefined) return undefined;
  const { virtualDisks, erase, ...others } = storage;
  const disks = sortedEntries(virtualDisks).map(([name, { size, ...place }]) => ({
    name,
    sizeGiB: parseInt(size) * (size.endsWith("Ti") ? 1024 : 1),
    ...place,
  }));
  return { ...others, ...(virtualDisks && { virtualDisks: disks }), erase };
});

declare module "#inventory/sections" {
  interface Sections {
    storage: typeof storageSection;
  }
}
