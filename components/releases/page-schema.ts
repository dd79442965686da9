import { z } from "zod";
import { dnsLabel, port } from "../../inventory/schema/texts";

/** A release's ingress route: a label below the site's web domain, and the Service behind it. */
export interface Page {
  readonly name: string;
  readonly service: string;
  readonly port: number;
}

export const page = z
  .strictObject({
    name: dnsLabel
      .describe(
        "Subdomain of the web app: `wiki` with `domain: example.org` is served at https://wiki.example.org.",
      )
      .meta({ examples: ["wiki"] }),
    service: dnsLabel
      .optional()
      .describe(
        "The backend, which must serve plain HTTP: a Service of the chart, or one of the `programs`. The default is " +
          "the container named like the release.",
      )
      .meta({ examples: ["wiki"] }),
    port: port.describe("Port of the backend Service or container.").meta({ examples: [80] }),
  })
  .describe(
    "Ingress route that gives the release's web app a host name and HTTPS. It requires a `web` section.",
  );
