import { z } from "zod";
import { shown } from "#inventory/one-line";
import { dnsLabel, text } from "#inventory/schema/texts";
import { section } from "#inventory/sections";

export interface Volumes {
  /** Name of the StorageClass. */
  readonly class: string;
  /** Claims whose data may be erased, "NAMESPACE/NAME", sorted. @default none */
  readonly erase: readonly string[];
  /** The containers have it as `local` and `host` already. @default absent: volumes are not local by default */
  readonly defaultHost?: string;
  /** @default absent: the claims of charts are on the `defaultHost` too */
  readonly localCharts?: false;
  /** Claims, paths, pods and containers whose data may be left behind, sorted. @default absent: none */
  readonly abandon?: readonly string[];
}

/** What a PersistentVolumeClaim asks for. */
export interface ClaimRequest {
  readonly name: string;
  /** @default absent: the default StorageClass */
  readonly className?: string;
  readonly size: string;
  readonly accessModes: readonly string[];
}

/** They also apply to a site that has volumes but no `volumes` section. */
export const volumesDefaults: Volumes = { class: "shared", erase: [] };

const label = "[a-z0-9]([a-z0-9-]*[a-z0-9])?";
const claimPattern = new RegExp(`^${label}/${label}(\\.${label})*$`);

const claim = text((value) =>
  claimPattern.test(value)
    ? undefined
    : `${shown(value)} is not a claim; write its namespace and name, like wiki/pages`,
).meta({ pattern: claimPattern.source });

const abandoned = text((value) =>
  claimPattern.test(value) || value.startsWith("/")
    ? undefined
    : `${shown(value)} is not a claim or a path; write its namespace and name, like wiki/pages`,
).meta({ pattern: `${claimPattern.source}|^/` });

const schema = z
  .strictObject({
    class: dnsLabel
      .optional()
      .describe("Name of the StorageClass, which is the cluster's default.")
      .meta({ default: volumesDefaults.class, examples: ["shared"] }),
    defaultHost: dnsLabel
      .optional()
      .describe(
        "Makes the volumes of releases from images [local](volumes.md#local-volumes), unless they say `local: false`. A container " +
          "with such a volume and without a `host` runs on this worker, and the release's other containers run beside it.",
      )
      .meta({ examples: ["node1"] }),
    localCharts: z
      .boolean()
      .optional()
      .describe(
        "Whether the [claims of charts](volumes.md#the-claims-of-charts) are local volumes on the `defaultHost` too.",
      )
      .meta({ default: true, examples: [false] }),
    erase: z
      .array(claim)
      .optional()
      .describe(
        "PersistentVolumeClaims whose data may be erased, as `NAMESPACE/NAME`. `npx croft up` erases the data of one that " +
          "no longer exists, or that it deletes. No release may declare it.",
      )
      .meta({ examples: [["wiki/pages"]] }),
    abandon: z
      .array(abandoned)
      .optional()
      .describe(
        "Claims, as `NAMESPACE/NAME`, and paths that a release may [stop using](data-safety.md#a-volume-that-would-be-left-behind), " +
          "even though it then starts empty. Their data stay on disk. `NAMESPACE/POD.UID`, as its refusal prints it, gives up a pod's " +
          "[data outside its volumes](data-safety.md#data-outside-volumes), and `RELEASE/CONTAINER` those that a new volume hides.",
      )
      .meta({ examples: [["wiki/db-var-lib-mysql"]] }),
  })
  .describe(
    "Where volumes are: on the disk of a worker, or else on the shared filesystem or the only node. Charts without a " +
      "`host` need this section, at least as `{}`; releases from images do not.",
  );

export const volumesSection = section(
  schema.optional(),
  (volumes): Volumes | undefined =>
    volumes && {
      class: volumes.class ?? volumesDefaults.class,
      erase: [...(volumes.erase ?? [])].sort(),
      ...(volumes.defaultHost && { defaultHost: volumes.defaultHost }),
      ...(volumes.localCharts === false && { localCharts: false }),
      ...(volumes.abandon && { abandon: [...volumes.abandon].sort() }),
    },
);
