import { z } from "zod";
import { mountPoint } from "#inventory/schema/texts";
import { section } from "#inventory/sections";

const schema = z
  .strictObject({
    host: z
      .string()
      .describe("The NFS server: one of the `hosts`, or a NAS listed in `neighbours`.")
      .meta({ examples: ["pi1"] }),
    directory: mountPoint
      .describe(
        "The exported directory. On a managed host, Croft creates it. A NAS must already export it, without root " +
          "squashing.",
      )
      .meta({ examples: ["/srv/share"] }),
    mountPoint: mountPoint
      .describe(
        "Mount point on every cluster node, or on every host if the site has no cluster. An export of a NAS is " +
          "mounted on every host at home. It must not be in a system folder.",
      )
      .meta({ examples: ["/srv/home"] }),
  })
  .describe(
    "An NFS share, as the shared filesystem of a site without Ceph. The server is a NAS, or a host that exports a " +
      "directory over the mesh. The share is unavailable while the server is down. Volumes on a NAS are experimental.",
  );

export const nfsSection = section("nfs", schema.optional());

declare module "#inventory/sections" {
  interface Sections {
    nfs: typeof nfsSection;
  }
}
