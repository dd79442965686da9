import { z } from "zod";
import { canonical } from "#inventory/network";
import { ipAddress } from "#inventory/schema/texts";
import { section } from "#inventory/sections";

const schema = z
  .strictObject({
    hosts: z
      .array(z.string())
      .min(1, { error: "is empty; remove it to let Croft choose" })
      .optional()
      .describe(
        "Hosts that run a DNS server. By default, two hosts at home are chosen: load balancers first, then control " +
          "planes, each in name order.",
      )
      .meta({ examples: [["pi1", "pi2"]] }),
    upstream: z
      .array(ipAddress("9.9.9.9"))
      .min(1, { error: "is empty; remove it to use the router" })
      .optional()
      .describe(
        "Addresses of the DNS servers for all other names. The default is the host's default gateway when " +
          "`croft-dns.service` starts.",
      )
      .meta({ examples: [["9.9.9.9", "149.112.112.112"]] }),
  })
  .describe(
    "DNS servers for the home network and the pods. They resolve the names of hosts, neighbours, web apps, and " +
      "releases that have an `address`. All but web apps are under `domain`, or else `SITE.internal`. `{}` enables them.",
  );

export const dnsSection = section(
  "dns",
  schema.optional(),
  (dns) => dns && { ...dns, upstream: (dns.upstream ?? []).map(canonical) },
);

declare module "#inventory/sections" {
  interface Sections {
    dns: typeof dnsSection;
  }
}
