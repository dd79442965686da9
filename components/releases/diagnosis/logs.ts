import { stripVTControlCharacters } from "node:util";
import { mask } from "#provider/ssh/mask";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import { containersOf, type Pod, shouldRun } from "../../kubernetes/live/pods/pod";

const maxLines = 10;
const maxLineLength = 300;
const readLines = 300;

/**
 * The last log lines of a container, without secrets. One that waits for its restart has those of
 * its last run.
 */
export async function logOf(
  api: KubernetesApi,
  { metadata }: Pod,
  container: string,
  secrets: readonly string[],
): Promise<string[]> {
  const read = async (previous: boolean) => {
    const query = `container=${container}&previous=${previous}&tailLines=${readLines}`;
    const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}/log?${query}`;
    const log = await api.text(path).catch(() => undefined);
    return log?.startsWith("unable to retrieve container logs") ? undefined : log;
  };
  // The kubelet may be replacing the container just now.
  return lastDistinct(quotableLines((await read(false)) ?? (await read(true)) ?? "", secrets));
}

/** The last log lines of each container of these pods that has any, under its name. */
export async function lastLogLines(
  api: KubernetesApi,
  pods: readonly Pod[],
  secrets: readonly string[],
): Promise<string[]> {
  const logs = pods.filter(shouldRun).flatMap((pod) =>
    containersOf(pod)
      .filter(({ ready, state }) => !(ready && state.terminated))
      .map(async ({ name }) => renderLog(name, await logOf(api, pod, name, secrets))),
  );
  return (await Promise.all(logs)).flat();
}

export const renderLog = (container: string, lines: readonly string[]): string[] =>
  lines.length === 0
    ? []
    : [`Last log lines of ${container}:`, ...lines.map((line) => `  ${line}`)];

/**
 * Of lines that differ only in their numbers, the last one. Probes and Croft's own requests would
 * push out all others.
 */
function lastDistinct(lines: readonly string[]): string[] {
  const shapes = lines.map((line) => line.replace(/\d+/g, "0"));
  return lines.filter((_, at) => shapes.lastIndexOf(shapes[at]!) === at).slice(-maxLines);
}

/**
 * A log without secrets, colours and control characters. Long lines are cut only after masking, so
 * that no secret is cut.
 */
export function quotableLines(log: string, secrets: readonly string[]): string[] {
  const pieces = secrets.flatMap(spellingsOf).sort((left, right) => right.length - left.length);
  return mask(stripVTControlCharacters(log), pieces)
    .split("\n")
    .map((line) => line.replace(/\p{Cc}/gu, " ").trimEnd())
    .filter((line) => line !== "")
    .map((line) => (line.length > maxLineLength ? `${line.slice(0, maxLineLength)}...` : line));
}

/**
 * A secret as it is, in a URL, in JSON and in base64. A log may begin within it, so each of its
 * lines counts too.
 */
function spellingsOf(secret: string): string[] {
  return [
    secret.trim(),
    ...secret.split("\n").filter((line) => /[\p{L}\p{N}]/u.test(line)),
    encodeURIComponent(secret),
    JSON.stringify(secret).slice(1, -1),
    Buffer.from(secret).toString("base64").replace(/=+$/, ""),
  ]
    .map((piece) => piece.trim())
    .filter((piece) => piece !== "");
}
