import { z } from "zod";
import { mountPoint } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";

export interface Nfs {
  /** Name of the host or neighbour that has the files. */
  readonly host: string;
  /** The shared directory there. */
  readonly directory: string;
  /** Where the site's hosts have it. */
  readonly mountPoint: string;
}

const words = z
  .strictObject({
    host: z
      .string()
      .describe("Who has the files: one of `hosts`, or a NAS among the `neighbours`.")
      .meta({ examples: ["pi1"] }),
    directory: mountPoint
      .describe(
        "The directory that it shares. On a host it is created; a NAS must export it, without mapping root to another user.",
      )
      .meta({ examples: ["/srv/share"] }),
    mountPoint: mountPoint
      .describe(
        "Where every cluster node has it; on a site without a cluster, every host; from a NAS, every host at home. Not in a system folder.",
      )
      .meta({ examples: ["/srv/home"] }),
  })
  .describe(
    "A directory of one host for all others, over the mesh, or of a NAS: a shared filesystem for sites without Ceph. It is away while that machine is.",
  );

export const nfsSection = section(words.optional(), (nfs): Nfs | undefined => nfs);
