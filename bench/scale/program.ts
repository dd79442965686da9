// Must be first: it decides what the imports below load.
import "../../program/start";
import * as pulumi from "@pulumi/pulumi";
import { layers } from "../../components/layers";
import { loadSite } from "../../inventory/load";
import type { Host } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { File } from "../../provider/kinds/file/resource";

/** Together with the component around them, as many resources as a host without a role has. */
const FILES = 10;

/**
 * The Pulumi program of the scale benchmark: a real inventory, but every host has nothing but
 * files.
 */
class SimulatedHost extends pulumi.ComponentResource {
  constructor(host: Host, folder: string) {
    super("croft:bench:SimulatedHost", host.name);
    const access = accessOf(host);
    for (let index = 0; index < FILES; index++) {
      const path = `${folder}/${host.name}/${index}.conf`;
      const content = `# ${host.name}\n`.concat(`setting = ${index}\n`.repeat(60));
      new File(`${host.name}-${index}`, { access, path, content }, { parent: this });
    }
    this.registerOutputs({});
  }
}

const site = loadSite(layers, { inventory: `stacks/${pulumi.getStack()}.yaml` });
for (const host of site.hosts) new SimulatedHost(host, process.env["CROFT_BENCH_FILES"] ?? "");
