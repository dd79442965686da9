import { z } from "zod";
import { defaults as siteDefaults } from "../../inventory/defaults";
import { canonicalNetwork } from "../../inventory/network";
import { network, port, oneOf } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { endpointFields, endpointOf } from "./endpoint-schema";

/** The VPN that carries the mesh's packets between hosts. */
export type Carrier = (typeof carriers)[number];

export type Mesh = ReturnType<typeof meshSection.facts>;

export const defaults = {
  port: siteDefaults.meshPort,
  tincPort: siteDefaults.tincPort,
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
        "The mesh's VPN. `both` is for migrating from one to the other, which cannot end while a host is `offline`.",
      )
      .meta({ examples: ["wireguard"] }),
    prefer: oneOf(carriers)
      .default(defaults.prefer)
      .describe(
        "Only with `kind: both`: the VPN that carries the traffic. A host switches to it once all its peers are " +
          "reachable over it.",
      ),
    network: network("10.66.0.0/24")
      .describe(
        "Mesh network (CIDR). It must not overlap the site's other networks. Like them, it must be IPv6 or inside " +
          "10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16.",
      )
      .meta({ examples: ["10.66.0.0/24"] }),
    port: port.default(defaults.port).describe("UDP port of WireGuard on every host."),
    tincPort: port.default(defaults.tincPort).describe("TCP and UDP port of tinc on every host."),
    linkMtu: z
      .int()
      .min(1410)
      .max(9216)
      .default(defaults.linkMtu)
      .describe(
        "MTU of the physical links, in bytes. It determines the MTU of the mesh and the pods; below 1410, pods would get less than IPv6's minimum of 1280.",
      ),
    ...endpointFields,
  })
  .describe("The encrypted network between all hosts and peers.");

export const meshSection = section(
  "mesh",
  schema.meta({ examples: [{ kind: "wireguard", network: "10.66.0.0/24" }] }),
  (mesh) => ({
    /** One or both, the preferred one first. */
    carriers: carriersOf(mesh),
    network: canonicalNetwork(mesh.network),
    port: mesh.port,
    tincPort: mesh.tincPort,
    linkMtu: mesh.linkMtu,
    ...(mesh.endpoint && { endpoint: endpointOf(mesh)! }),
  }),
);

function carriersOf({ kind, prefer }: z.infer<typeof schema>): readonly Carrier[] {
  if (kind !== "both") return [kind];
  return prefer === "wireguard" ? ["wireguard", "tinc"] : ["tinc", "wireguard"];
}

declare module "#inventory/sections" {
  interface Sections {
    mesh: typeof meshSection;
  }
}
