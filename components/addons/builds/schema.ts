import { z } from "zod";
import { dnsLabel } from "#inventory/schema/texts";
import { section } from "#inventory/sections";

export const buildsSection = section(
  "builds",
  z
    .strictObject({
      hosts: z
        .array(dnsLabel)
        .describe(
          "The workers that build images and keep them in a registry, at most one for each architecture. For any " +
            "other architecture, it is the first worker by name.",
        )
        .meta({ examples: [["node1"]] }),
    })
    .optional()
    .describe(
      "Where the images of containers with `build` are [built](../guides/builds.md). They do not need this section.",
    ),
);

declare module "#inventory/sections" {
  interface Sections {
    builds: typeof buildsSection;
  }
}
