import { z } from "zod";
import { stemOf } from "../../inventory/address-range";
import { shown } from "../../inventory/one-line";
import { oneOrList } from "../../inventory/schema/one-or-list";
import { dnsLabel, port, text, word } from "../../inventory/schema/texts";

const nodePort = z.int().min(30000).max(32767);

const exposure = z.strictObject({
  port: port
    .describe("TCP port that clients connect to. 80 is plain HTTP; all others pass bytes through.")
    .meta({ examples: [80, 1883] }),
  service: dnsLabel
    .optional()
    .describe("The Service or program that answers. Without this, the one named like the release.")
    .meta({ examples: ["mosquitto"] }),
  servicePort: port
    .optional()
    .describe("Port of that Service, if it is not `port`.")
    .meta({ examples: [22] }),
  from: word(["home", "internet"])
    .optional()
    .describe(
      "`internet` opens the port on hosts that face the internet too. That is the default for 80 and 443, and `home` for all others.",
    )
    .meta({ examples: ["internet"] }),
  nodePort: nodePort
    .optional()
    .describe(
      "In place of `service`: a NodePort that the chart sets, so the chart's values must say the same. To rename the release, or to give its port to another one, remove it, run `pulumi up`, and only then add the new one.",
    )
    .meta({ examples: [30080] }),
  tlsNodePort: nodePort
    .optional()
    .describe(
      "For a release that serves both ports, as an ingress controller does: `port` is 80, and this is the NodePort for 443.",
    )
    .meta({ examples: [30443] }),
});

export type Exposure = Readonly<z.infer<typeof exposure>>;

/** The words of a release that say how it is reached, other than by a page. */
export const exposeFields = {
  expose: oneOrList(exposure)
    .optional()
    .describe(
      "A TCP port, or a list of them, on the load balancers, or on the nodes of a site without any. Beside `web`, any but 80 and 443.",
    ),
  address: text((value) =>
    stemOf(value) === undefined
      ? `${shown(value)} is not an IPv4 address; write a free one of \`kubernetes.serviceAddresses\``
      : undefined,
  )
    .optional()
    .describe(
      "An address of its own, one of `kubernetes.serviceAddresses`, with all TCP and UDP ports of its Service.",
    )
    .meta({ examples: ["192.168.1.241"] }),
  atAddress: z
    .array(dnsLabel)
    .min(1, { error: "is empty; remove it" })
    .optional()
    .describe(
      "The Services or programs that answer at `address`. Without this, those of `expose`, or else the one named like the release.",
    )
    .meta({ examples: [["pihole-dns", "pihole-web"]] }),
};

/** What a release has of these words. */
export interface Reach {
  /** As written; `exposedPorts` fills in the defaults. @default absent: no ports */
  readonly expose?: Exposure | readonly Exposure[];
  /** IPv4, in the home's network. @default absent: none */
  readonly address?: string;
  /** @default absent: see `servicesAtAddress` */
  readonly atAddress?: readonly string[];
}

export function reachOf(words: z.infer<z.ZodObject<typeof exposeFields>>): Reach {
  const { expose, address, atAddress } = words;
  return {
    ...(expose && { expose }),
    ...(address && { address }),
    ...(atAddress && { atAddress }),
  };
}
