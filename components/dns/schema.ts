import { z } from "zod";
import { canonical } from "../../inventory/network";
import { ipAddress } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";

export interface Dns {
  /** Names of the hosts that answer. @default absent: two at home, balancers first */
  readonly hosts?: readonly string[];
  /** Addresses of the servers that are asked for all other names. @default [] the router */
  readonly upstream: readonly string[];
}

const words = z
  .strictObject({
    hosts: z
      .array(z.string())
      .min(1, { error: "is empty; remove it to let Croft choose" })
      .optional()
      .describe(
        "The hosts that answer. Without it, two at home: load balancers first, then control planes, each in name order.",
      )
      .meta({ examples: [["pi1", "pi2"]] }),
    upstream: z
      .array(ipAddress("9.9.9.9"))
      .min(1, { error: "is empty; remove it to ask the router" })
      .optional()
      .describe(
        "Addresses of the DNS servers that are asked for all other names. Without it, the router: each host's default gateway.",
      )
      .meta({ examples: [["9.9.9.9", "149.112.112.112"]] }),
  })
  .describe(
    "DNS servers for the home and the pods, which know hosts, neighbours, pages and releases with an address. `dns: {}` is enough.",
  );

export const dnsSection = section(
  words.optional(),
  (dns): Dns | undefined =>
    dns && {
      ...(dns.hosts && { hosts: dns.hosts }),
      upstream: (dns.upstream ?? []).map(canonical),
    },
);
