import { z } from "zod";
import { sections } from "../../components/schema";
import { defaults, defaultsYear } from "../defaults";
import { includeField } from "../include/resolve";
import { sectionSchemas } from "../sections";
import { artifacts } from "./artifacts";
import { host, hostClass, neighbour, peer } from "./host";
import { addressOrName, dnsLabel, domainName, named } from "./texts";

/**
 * Schema of an inventory file: its structure, and each value on its own. Validation across fields is in inventory/validate.
 */
export const inventory = z
  .strictObject({
    site: dnsLabel.describe("Name of the site and of its cluster.").meta({ examples: ["home"] }),
    defaults: z
      .literal(defaultsYear)
      .describe("The inventory's format, which decides the defaults of all other fields.")
      .meta({ examples: [defaultsYear] }),
    include: includeField,
    classes: named(hostClass)
      .optional()
      .describe("Host classes, by name. Hosts of one class are configured identically."),
    hosts: named(host)
      .refine((hosts) => Object.keys(hosts).length > 0, {
        error: "there are no hosts; add at least one",
      })
      .describe("Managed hosts, by name, in any order.")
      .meta({
        examples: [{ node1: { class: "node", address: "192.168.1.11", mesh: "10.66.0.11" } }],
      }),
    peers: named(peer).optional().describe("Unmanaged members of the mesh, by name."),
    domain: domainName
      .optional()
      .describe(
        "DNS domain of the hosts: `hostname -f` on `node1` then prints `node1.home.internal`. Without it, host names " +
          "are unqualified.",
      )
      .meta({ examples: ["home.internal"] }),
    neighbours: named(neighbour)
      .optional()
      .describe(
        "Unmanaged machines whose names every host resolves, such as a NAS or a router. Croft never logs in to them.",
      )
      .meta({ examples: [{ nas: { address: "192.168.1.5" } }] }),
    firewall: z
      .boolean()
      .optional()
      .describe(
        "Whether the hosts [keep the home network out](security.md#firewalls) of the mesh, the pods and the Services. " +
          "A host with `facing: internet` has its own firewall regardless.",
      )
      .meta({ default: true, examples: [false] }),
    ...sectionSchemas(sections),
    artifacts: artifacts.optional(),
    timeServers: z
      .array(addressOrName)
      .min(1, { error: "is empty; name a server, or remove it to use the default" })
      .optional()
      .describe("NTP servers, by name or address. Managed hosts do not serve time.")
      .meta({ default: defaults.timeServers }),
  })
  .describe("A site.");

export type Inventory = z.infer<typeof inventory>;
