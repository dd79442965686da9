/**
 * Does what most of Croft's processes do. V8 compiles a function when it is first called, and a
 * cache of all functions takes as long to read as compiling the needed ones.
 */
import "../commands/check/command";
import "../commands/up/command";
import "../components/datacentre";
import "../provider/grpc/serve";
import "../provider/server";
import { layers } from "../components/layers";
import { textsOf } from "../inventory/load";
import { packageRoot } from "../inventory/project";
import { examine } from "../inventory/read";
import { loadKinds } from "../provider/kinds/registry";

export async function warmUp(): Promise<void> {
  examine(layers, textsOf({ inventory: "stacks/lab.yaml", project: packageRoot() }));
  await loadKinds();
}
