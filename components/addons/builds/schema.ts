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
          "The workers that build and keep images, one for each architecture. The default is the first by name.",
        )
        .meta({ examples: [["node1"]] }),
    })
    .optional()
    .describe("Where images are [built](../guides/builds.md)."),
);

declare module "#inventory/sections" {
  interface Sections {
    builds: typeof buildsSection;
  }
}
