import { z } from "zod";
import { parseAddress } from "#inventory/network";
import { dnsLabel, labelReason, network, text } from "#inventory/schema/texts";

/** No release has a dot, a colon or a slash in its name. */
export const isReleaseName = (destination: string): boolean => !/[.:/]/.test(destination);

const destination = text((value) => {
  if (isReleaseName(value)) return labelReason(value);
  if (parseAddress(value)) return undefined;
  return network("192.168.1.5/32").safeParse(value).error?.issues[0]?.message;
});

const networkPolicy = z.strictObject({
  from: z
    .array(dnsLabel)
    .optional()
    .describe(
      "Other releases that may connect to this one, on any port. For a chart, so may all pods in its namespace that belong to no release.",
    )
    .meta({ examples: [["blog"]] }),
  to: z
    .array(destination)
    .optional()
    .describe(
      "What a public release may connect to besides the internet and the releases that name it in `from`: IP " +
        "addresses, networks (CIDR), and charts that are not isolated.",
    )
    .meta({ examples: [["192.168.1.5"]] }),
  toWebApps: z
    .boolean()
    .optional()
    .describe(
      "Whether a public release may connect to the site's web apps, including the private ones.",
    )
    .meta({ default: false, examples: [true] }),
  toHome: z
    .boolean()
    .optional()
    .describe(
      "Whether a public release may connect to everything that a private one may: the home network, the mesh, the web " +
        "apps and the charts that are not isolated.",
    )
    .meta({ default: false, examples: [true] }),
});

export type NetworkPolicyConfig = Readonly<z.infer<typeof networkPolicy>>;

export const networkPolicyField = networkPolicy
  .optional()
  .describe("Exceptions to the [isolation](../guides/network-policies.md) of a release.");
