/** Where a container listens, which only its node knows. */
import type { HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { type Finding, probedPortOf } from "./findings";

const LIST = shellScripts(__dirname, "listeners.sh")("list_listeners");

export interface Listener {
  readonly port: number;
  readonly isLoopback: boolean;
}

/**
 * The kernel prints each 32-bit word of an address in the machine's byte order, which is
 * little-endian on all that Croft supports.
 */
const loopback = /^((0{16}FFFF0000)?[0-9A-F]{6}7F|0{24}01000000)$/;

export const parseListeners = (stdout: string): Listener[] =>
  rows(stdout).map((row) => {
    const [address = "", port = ""] = row.split(":");
    return { port: parseInt(port, 16), isLoopback: loopback.test(address) };
  });

/** None unless the container runs and is asked on a port, or if its node does not answer. */
export async function listenersOf(
  reader: Reader,
  nodes: readonly HostAccess[],
  { pod, container }: Finding,
): Promise<Listener[]> {
  const access = nodes.find(({ host }) => host === pod.spec?.nodeName);
  if (!access || !container?.state.running || !probedPortOf(pod, container.name)) return [];
  const vars = { id: container.containerID?.replace("containerd://", "") ?? "" };
  const answer = await reader.probe(access, { text: LIST, vars }).catch(() => undefined);
  return parseListeners(answer?.stdout ?? "");
}

/**
 * The finding stays one of a start, since servers open other ports first, and the images of
 * databases initialise them on the loopback address.
 */
export function withListeners(finding: Finding, listeners: readonly Listener[]): Finding {
  const { pod, container } = finding;
  const asked = container && probedPortOf(pod, container.name);
  const same = listeners.filter(({ port }) => port === asked);
  if (container === undefined || same.some(({ isLoopback }) => !isLoopback)) return finding;
  const subject = `${container.name} is asked on port ${asked}, but listens`;
  if (same.length > 0)
    return {
      ...finding,
      cause: `${subject} there only on 127.0.0.1`,
      remedy: {
        action: "Have it listen on 0.0.0.0",
        fields: ["environment", "command", "entrypoint"],
      },
    };
  // In the host's network, all ports of the host would be listed.
  if (listeners.length === 0 || pod.spec?.hostNetwork) return finding;
  const places = listeners
    .toSorted((left, right) => left.port - right.port)
    .map(({ port, isLoopback }) => (isLoopback ? `127.0.0.1:${port}` : String(port)));
  return {
    ...finding,
    cause: `${subject} on ${[...new Set(places)].join(", ")}`,
    remedy: { action: "Correct the port", fields: ["page", "ports", "healthcheck"] },
  };
}
