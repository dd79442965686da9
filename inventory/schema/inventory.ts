import { z } from "zod";
import { defaults, defaultsYear } from "../defaults";
import { includeField } from "../include/resolve";
import type { SectionSchemas } from "../sections";
import type { InventoryLayer } from "../validate/contract";
import { host, hostClass, neighbour, peer } from "./host";
import { addressOrName, dnsLabel, domainName, httpUrl, named, text } from "./texts";

const artifacts = z
  .strictObject({
    lock: text((value) =>
      value.trim() === "" ? `is empty; write a path like ${defaults.lock}` : undefined,
    )
      .optional()
      .describe(
        "Path of the lock file, which holds the hash of every artifact. It is absolute or relative to the project.",
      )
      .meta({ default: defaults.lock }),
    mirror: z
      .strictObject({
        http: httpUrl("http://192.168.1.2:8480", { path: true })
          .describe("Base URL that serves every file.")
          .meta({ examples: ["http://192.168.1.2:8480"] }),
        registry: httpUrl("http://192.168.1.2:8481", { path: false })
          .describe("OCI registry that serves every image under its upstream path.")
          .meta({ examples: ["http://192.168.1.2:8481"] }),
      })
      .optional()
      .describe(
        "A mirror that serves all artifacts, for sites without internet access. It cannot be in the mesh, which is " +
          "set up later. Without a mirror, artifacts are downloaded from upstream.",
      ),
  })
  .describe("Sources and hashes of the binaries and images that hosts download.");

const before = {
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
      "Whether the hosts [keep the home network out](../concepts/security.md#the-defaults) of the mesh, the pods and the Services. " +
        "A host with `facing: internet` has its own firewall regardless.",
    )
    .meta({ default: true, examples: [false] }),
};

const after = {
  artifacts: artifacts.optional(),
  timeServers: z
    .array(addressOrName)
    .min(1, { error: "is empty; name a server, or remove it to use the default" })
    .optional()
    .describe("NTP servers, by name or address. Managed hosts do not serve time.")
    .meta({ default: defaults.timeServers }),
};

/**
 * Schema of an inventory file: its structure, and each value on its own. Validation across fields
 * is in inventory/validate, and in the layers.
 */
export function inventorySchema(layers: readonly InventoryLayer[]) {
  const schemas = layers.flatMap(({ section }) =>
    section ? [[section.name, section.schema]] : [],
  );
  const sections = Object.fromEntries(schemas) as SectionSchemas;
  return z.strictObject({ ...before, ...sections, ...after }).describe("A site.");
}

export type InventorySchema = ReturnType<typeof inventorySchema>;

/** As it is written. */
export type Inventory = z.input<InventorySchema>;
