import { z } from "zod";
import { stemOf } from "#inventory/address-range";
import { shown } from "#inventory/one-line";
import { oneOrList } from "#inventory/schema/one-or-list";
import { dnsLabel, port, text, oneOf } from "#inventory/schema/texts";

const nodePort = z.int().min(30000).max(32767);

const exposure = z.strictObject({
  port: port
    .describe(
      "TCP port that clients connect to. Port 80 is proxied as plain HTTP, and all others as raw TCP.",
    )
    .meta({ examples: [80, 1883] }),
  service: dnsLabel
    .optional()
    .describe("The target Service or container. The default is the one named like the release.")
    .meta({ examples: ["mosquitto"] }),
  servicePort: port
    .optional()
    .describe("Port of the target Service, if it differs from `port`.")
    .meta({ examples: [22] }),
  from: oneOf(["home", "internet"])
    .optional()
    .describe(
      "`internet` also opens the port on hosts that face the internet. The default is `internet` for ports 80 and " +
        "443, and `home` for all others.",
    )
    .meta({ examples: ["internet"] }),
  nodePort: nodePort
    .optional()
    .describe(
      "A NodePort that the chart defines, instead of `service`. It must match the chart's values. To rename the " +
        "release or move its port to another release, first remove it and run `npx croft up`, then add the new one.",
    )
    .meta({ examples: [30080] }),
  tlsNodePort: nodePort
    .optional()
    .describe(
      "The NodePort for port 443, for a release that serves both HTTP and HTTPS, such as an ingress controller. " +
        "`port` must be 80.",
    )
    .meta({ examples: [30443] }),
});

export type Exposure = Readonly<z.infer<typeof exposure>>;

/** The fields that expose a release other than through an ingress route (`page`). */
export const exposeFields = {
  expose: oneOrList(exposure)
    .optional()
    .describe(
      "A TCP port, or a list of ports, to expose on the load balancers, or on the nodes if the site has no load " +
        "balancer. Ports 80 and 443 are not available on a site with `web`.",
    ),
  address: text((value) =>
    stemOf(value) === undefined
      ? `${shown(value)} is not an IPv4 address; write a free one of \`kubernetes.serviceAddresses\``
      : undefined,
  )
    .optional()
    .describe(
      "A dedicated IP address from `kubernetes.serviceAddresses`, which exposes all TCP and UDP ports of the " +
        "release's Service, except one that is behind a `login`.",
    )
    .meta({ examples: ["192.168.1.241"] }),
  atAddress: z
    .array(dnsLabel)
    .min(1, { error: "is empty; remove it" })
    .optional()
    .describe(
      "The Services or containers to expose at `address`. The default is those of `expose`, or else the one named " +
        "like the release.",
    )
    .meta({ examples: [["pihole-dns", "pihole-web"]] }),
  externalTrafficPolicy: oneOf(["Cluster", "Local"])
    .optional()
    .describe(
      "With `Local`, the application sees the IP addresses of the clients at `address`. All Services there must " +
        "then lead to the same pods, on nodes in the home network.",
    )
    .meta({ default: "Cluster", examples: ["Local"] }),
};

/** The values of these fields for one release. */
export interface Reach {
  /** As written; `exposedPorts` fills in the defaults. @default absent: no ports */
  readonly expose?: Exposure | readonly Exposure[];
  /** IPv4, in the home network. @default absent: none */
  readonly address?: string;
  /** @default absent: see `servicesAtAddress` */
  readonly atAddress?: readonly string[];
  /** Of the Services at `address`. @default absent: "Cluster" */
  readonly externalTrafficPolicy?: "Local";
}

export function reachOf(config: z.infer<z.ZodObject<typeof exposeFields>>): Reach {
  const { expose, address, atAddress, externalTrafficPolicy } = config;
  return {
    ...(expose && { expose }),
    ...(address && { address }),
    ...(atAddress && { atAddress }),
    ...(externalTrafficPolicy === "Local" && { externalTrafficPolicy }),
  };
}
