import { z } from "zod";
import { shown } from "#inventory/one-line";
import { dnsLabel, text } from "#inventory/schema/texts";
import { section } from "#inventory/sections";
import { sorted } from "#inventory/sorted-entries";

/** The containers have its `defaultHost` as `local` and `host` already. */
export type Volumes = z.output<typeof schema>;

/** What a PersistentVolumeClaim asks for. */
export interface ClaimRequest {
  readonly name: string;
  /** @default absent: the default StorageClass */
  readonly className?: string;
  readonly size: string;
  readonly accessModes: readonly string[];
}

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
      .default("shared")
      .describe(
        "Name of the default StorageClass. It serves `ReadWriteMany`, but has no snapshots or block volumes.",
      )
      .meta({ examples: ["shared"] }),
    erase: z
      .array(claim)
      .overwrite(sorted)
      .default([])
      .describe(
        "PersistentVolumeClaims whose data may be erased, as `NAMESPACE/NAME`. `npx croft up` erases the data of one that " +
          "no longer exists, or that it deletes. No release may declare it.",
      )
      .meta({ examples: [["wiki/pages"]] }),
    defaultHost: dnsLabel
      .optional()
      .describe(
        "Makes the volumes of releases from images [local](../concepts/data.md#where-data-are), unless they say `local: false`. A container " +
          "with such a volume and without a `host` runs on this worker, and the release's other containers run beside it.",
      )
      .meta({ examples: ["node1"] }),
    localCharts: z
      .boolean()
      .optional()
      .describe("Whether the claims of charts are local volumes on the `defaultHost` too.")
      .meta({ default: true, examples: [false] }),
    abandon: z
      .array(abandoned)
      .overwrite(sorted)
      .optional()
      .describe(
        "Claims, as `NAMESPACE/NAME`, and paths that a release may [stop using](../concepts/data.md#edits-that-would-lose-data), " +
          "even though it then starts empty. Their data stay on disk. `NAMESPACE/POD.UID`, as its refusal prints it, gives up a pod's " +
          "[data outside its volumes](../concepts/data.md#data-outside-volumes), and `RELEASE/CONTAINER` those that a new volume hides.",
      )
      .meta({ examples: [["wiki/db-var-lib-mysql"]] }),
  })
  .describe(
    "Where volumes are: on the disk of a worker, or else on the shared filesystem or the only node. Charts without a " +
      "`host` need this section, at least as `{}`; releases from images do not.",
  );

/** They also apply to a site that has volumes but no `volumes` section. */
export const volumesDefaults: Volumes = schema.parse({});

export const volumesSection = section("volumes", schema.optional());

declare module "#inventory/sections" {
  interface Sections {
    volumes: typeof volumesSection;
  }
}
