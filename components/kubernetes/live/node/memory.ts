import type { Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { evictionMiB } from "../../reserved-memory";
import type { NodeInputs } from "../inputs";
import { nodeConstants } from "../shell";

const READ = shellScripts(__dirname, "memory.sh", nodeConstants)("read_memory_requests");

/** A kubelet that restarts admits its pods again, and stops those whose requests no longer fit. */
export async function fullNodeWarnings(
  reader: Reader,
  { access, node, endpoint, unit, reservedMiB }: NodeInputs,
  live?: NodeInputs,
): Promise<string[]> {
  if (live === undefined || live.unit === unit) return [];
  const { facts } = await reader.probe(access, { text: READ, vars: { node, server: endpoint } });
  const requests = facts["requests"]?.match(/\S+/g);
  if (!requests) return [];
  const requested = Math.ceil(
    requests.reduce((sum, request) => sum + bytesOf(request), 0) / 2 ** 20,
  );
  const allocatable = Math.floor(Number(facts["total_kib"]) / 1024) - reservedMiB - evictionMiB;
  if (requested <= allocatable) return [];
  return [
    `${node}: its pods request ${requested} MiB of memory, but only ${allocatable} MiB are allocatable once ${reservedMiB} MiB are ` +
      "reserved for the system. Pods that do not fit will stop, and wait for a node with room. Lower their requests, which " +
      `\`npx croft kubectl -- describe node ${node}\` lists, or move a release to another node`,
  ];
}

/** A quantity as the API prints it: "16Mi", "500M", "1e9", or "1288490188800m" for 1.2Gi. */
function bytesOf(quantity: string): number {
  const [, prefix, binary] = /([mkKMGT])(i?)$/.exec(quantity) ?? [];
  const power = prefix === "m" ? -1 : prefix ? "KMGT".indexOf(prefix.toUpperCase()) + 1 : 0;
  return parseFloat(quantity) * (binary ? 1024 : 1000) ** power;
}
