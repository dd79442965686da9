import { z } from "zod";
import { dnsLabel, port } from "../../inventory/schema/texts";

/** A release's HTTPS page: a label below the site's web domain, and the Service behind it. */
export interface Page {
  readonly name: string;
  readonly service: string;
  readonly port: number;
}

export const page = z
  .strictObject({
    name: dnsLabel
      .describe(
        "First part of its name: `wiki` in `domain: example.org` is https://wiki.example.org.",
      )
      .meta({ examples: ["wiki"] }),
    service: dnsLabel
      .optional()
      .describe(
        "What answers with plain HTTP: a Service of the chart, or one of the `programs`. Without this, it is the program that is named like the release.",
      )
      .meta({ examples: ["wiki"] }),
    port: port.describe("Port of that Service or program.").meta({ examples: [80] }),
  })
  .describe("Gives the release a name and HTTPS. Needs a `web` section.");
