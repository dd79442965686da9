import { z } from "zod";
import { canonicalNetwork } from "../../inventory/network";
import { network, port, oneOf } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { type Endpoint, endpointFields, endpointOf } from "./endpoint-schema";

/** The VPN that carries the mesh's packets between hosts. */
export type Carrier = (typeof carriers)[number];

export interface Mesh {
  /** One or both, the preferred one first. */
  readonly carriers: readonly Carrier[];
  /** Network of all mesh addresses, CIDR. */
  readonly network: string;
  /** UDP port WireGuard listens on. */
  readonly port: number;
  /** TCP and UDP port tinc listens on. */
  readonly tincPort: number;
  /** MTU of the physical links in bytes; the mesh's and the pods' follow from it. @default 1500 */
  readonly linkMtu: number;
  /** @default absent: peers connect to the hosts' own addresses */
  readonly endpoint?: Endpoint;
}

export const defaults = {
  port: 51820,
  /** Assigned to tinc by IANA. */
  tincPort: 655,
  /** tinc passes every packet through a single-threaded process. */
  prefer: "wireguard",
  /** Ethernet's MTU, in bytes. */
  linkMtu: 1500,
} as const;

const carriers = ["wireguard", "tinc"] as const;

const schema = z
  .strictObject({
    kind: oneOf([...carriers, "both"])
      .describe(
        "The VPN that the mesh uses. `both` runs tinc and WireGuard side by side with the same addresses, for " +
          "migrating from one to the other. The old one can be removed once the new one connects every pair of hosts.",
      )
      .meta({ examples: ["wireguard"] }),
    prefer: oneOf(carriers)
      .optional()
      .describe(
        "Only with `kind: both`: the VPN that carries the traffic. A host switches to it once all its peers are " +
          "reachable over it.",
      )
      .meta({ default: defaults.prefer }),
    network: network("10.66.0.0/24")
      .describe(
        "Mesh network (CIDR). It must not overlap the site's other networks. Like them, it must be IPv6 or inside " +
          "10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16.",
      )
      .meta({ examples: ["10.66.0.0/24"] }),
    port: port
      .optional()
      .describe("UDP port of WireGuard on every host.")
      .meta({ default: defaults.port }),
    tincPort: port
      .optional()
      .describe("TCP and UDP port of tinc on every host.")
      .meta({ default: defaults.tincPort }),
    linkMtu: z
      .int()
      .min(1410)
      .max(9216)
      .optional()
      .describe(
        "MTU of the physical links, in bytes. It determines the MTU of the mesh and the pods; below 1410, pods would get less than IPv6's minimum of 1280.",
      )
      .meta({ default: defaults.linkMtu }),
    ...endpointFields,
  })
  .describe("The encrypted network between all hosts and peers.");

export const meshSection = section(
  schema.meta({ examples: [{ kind: "wireguard", network: "10.66.0.0/24" }] }),
  (mesh): Mesh => ({
    carriers: carriersOf(mesh),
    network: canonicalNetwork(mesh.network),
    port: mesh.port ?? defaults.port,
    tincPort: mesh.tincPort ?? defaults.tincPort,
    linkMtu: mesh.linkMtu ?? defaults.linkMtu,
    ...(mesh.endpoint && { endpoint: endpointOf(mesh)! }),
  }),
);

function carriersOf({ kind, prefer = defaults.prefer }: z.infer<typeof schema>): Carrier[] {
  if (kind !== "both") return [kind];
  return prefer === "wireguard" ? ["wireguard", "tinc"] : ["tinc", "wireguard"];
}
