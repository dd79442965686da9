import { stripVTControlCharacters } from "node:util";
import { mask } from "../../../provider/ssh/mask";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import { listRevisions, storedRelease } from "../../kubernetes/live/api/helm-records";
import { maxListedPods, type Pod } from "../../kubernetes/live/pods/pod";
import { getFrom } from "../kinds/release-objects/record";
import { podsByWorkload } from "../kinds/release-objects/unready";

const maxLines = 10;
const maxLineLength = 300;

/** A container that has exited, and keeps its pod from becoming ready. */
export interface Crash {
  readonly pod: string;
  readonly container: string;
  readonly exitCode: number;
  /** The last lines that it logged before, without secrets. */
  readonly lines: readonly string[];
}

/**
 * The crashes of the revision that Helm is installing, or has failed to install.
 * @param secrets are masked
 * @throws SilentApiError, RefusedError, ManifestError
 */
export async function crashesOf(
  api: KubernetesApi,
  namespace: string,
  release: string,
  secrets: readonly string[],
): Promise<Crash[]> {
  const get = getFrom(api);
  const [newest] = await listRevisions(get, namespace, release);
  if (newest === undefined || newest.status === "deployed") return [];
  const stored = await storedRelease(get, newest);
  const workloads = stored === undefined ? [] : await podsByWorkload(get, stored);
  const crashed = workloads.flatMap(({ path, pods }) =>
    // An older pod may be one that this revision replaces, and may print a secret that the stack no longer has.
    latest(pods).flatMap((pod) => exitsOf(pod).map((exit) => ({ path, ...exit }))),
  );
  return Promise.all(
    crashed.slice(0, maxListedPods).map(async ({ path, previous, ...crash }) => {
      const logOf = async (previous: boolean) => {
        const query = `container=${crash.container}&previous=${previous}&tailLines=${maxLines}`;
        const log = await api.text(`${path}/${crash.pod}/log?${query}`);
        return log?.startsWith("unable to retrieve container logs") ? undefined : log;
      };
      // The pod's status lags. The kubelet may have restarted the container since, and deleted the one before with its log.
      const log = (await logOf(previous)) ?? (await logOf(!previous));
      return { ...crash, lines: quotableLines(log ?? "", secrets) };
    }),
  );
}

export function describeCrash({ pod, container, exitCode, lines }: Crash): string {
  const what = `pod ${pod}: ${container} exited with ${exitCode}`;
  if (lines.length === 0) return `${what}, and has no log`;
  return [`${what}; last log lines:`, ...lines].join("\n  ");
}

/** The pod that was created last, if there is one. The API's timestamps sort as text. */
function latest(pods: readonly Pod[]): Pod[] {
  const created = ({ metadata }: Pod) => metadata.creationTimestamp ?? "";
  return pods
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .sort((one, other) => (created(one) < created(other) ? -1 : 1))
    .slice(-1);
}

/** A server that exits with 0 is restarted too, and never becomes ready. An init container or a Job has then finished. */
function exitsOf({ metadata, status = {} }: Pod) {
  const { initContainerStatuses = [], containerStatuses = [] } = status;
  return [...initContainerStatuses, ...containerStatuses].flatMap((container) => {
    const { name, ready, state, lastState, restartCount = 0 } = container;
    const exitCode = (state.terminated ?? lastState.terminated)?.exitCode;
    if (ready || exitCode === undefined || status.phase === "Succeeded") return [];
    if (exitCode === 0 && restartCount === 0) return [];
    const previous = state.terminated === undefined;
    return [{ pod: metadata.name, container: name, exitCode, previous }];
  });
}

/** A log without secrets, colours and control characters. Long lines are cut only after masking, so that no secret is cut. */
export function quotableLines(log: string, secrets: readonly string[]): string[] {
  const pieces = secrets.flatMap(spellingsOf).sort((one, other) => other.length - one.length);
  return mask(stripVTControlCharacters(log), pieces)
    .split("\n")
    .map((line) => line.replace(/\p{Cc}/gu, " ").trimEnd())
    .filter((line) => line !== "")
    .map((line) => (line.length > maxLineLength ? `${line.slice(0, maxLineLength)}...` : line));
}

/** A secret as it is, in a URL, in JSON and in base64. A log may begin within it, so each of its lines counts too. */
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
