/**
 * The rule that Croft replaces no pod that has data outside its volumes. unkept.py says what counts
 * as data. A shutdown on battery, failover, the mount watchdog and the replacement of a dead host
 * do not ask, since they cannot wait for the owner, or the data are out of reach already.
 */
import type { Site } from "#inventory/site";
import type { HostAccess } from "#provider/access";
import type { Reader, Script } from "#provider/kind";
import { quote, shellFile } from "#provider/shell-file";
import { RemoteError } from "#provider/ssh/errors";
import { rows } from "#provider/text";

/** A container with data that go with its pod. */
export interface UnkeptData {
  readonly namespace: string;
  readonly pod: string;
  readonly uid: string;
  readonly container: string;
  /** "db has the database /data/notes.db, which is not in a volume" */
  readonly problem: string;
}

export interface UnkeptSearch {
  /** @default all but those of Kubernetes and Croft */
  readonly namespaces?: readonly string[];
  /**
   * By container, the paths that are about to get a volume. Another check looks after their files.
   * @default none
   */
  readonly covered?: Readonly<Record<string, readonly string[]>>;
}

/**
 * The containers whose data may be lost. An absent field stands for all, and `pod` is an
 * `instanceOf`.
 */
export type AcceptedLoss = Partial<Pick<UnkeptData, "namespace" | "pod" | "container">>;

/** With a part of its UID, since the next pod of a StatefulSet has the same name. */
const instanceOf = ({ pod, uid }: UnkeptData) => `${pod}.${uid.slice(0, 8)}`;

/**
 * Shell text that prints the findings of the JSON in `$request`. A new node has no containers, and
 * may have no Python.
 */
export const findUnkeptScript = `[ ! -d /run/containerd/io.containerd.runtime.v2.task/k8s.io ] ||
  PATH=$PATH:/usr/local/bin python3 -ISc ${quote(shellFile(__dirname, "unkept.py"))} "$request"`;

export const unkeptProbe = (search: UnkeptSearch = {}): Script => ({
  text: findUnkeptScript,
  vars: { request: JSON.stringify(search) },
});

/**
 * Prints a line for each container of this name whose files a new volume at `hiddenAt` would hide:
 * their folder on the node.
 */
export const hiddenFilesProbe = (
  namespace: string,
  container: string,
  hiddenAt: string,
): Script => ({
  text: findUnkeptScript,
  vars: { request: JSON.stringify({ namespaces: [namespace], container, hiddenAt }) },
});

export function parseUnkept(stdout: string, accepted: readonly AcceptedLoss[]): UnkeptData[] {
  const isAccepted = (finding: UnkeptData) =>
    accepted.some((loss) =>
      (["namespace", "pod", "container"] as const).every(
        (field) => (loss[field] ?? finding[field]) === finding[field],
      ),
    );
  return rows(stdout)
    .map((row) => JSON.parse(row) as UnkeptData)
    .filter((finding) => !isAccepted({ ...finding, pod: instanceOf(finding) }));
}

/** Asks the nodes that are on. */
export async function findUnkept(
  reader: Reader,
  nodes: readonly HostAccess[],
  accepted: readonly AcceptedLoss[],
  search: UnkeptSearch = {},
): Promise<UnkeptData[]> {
  const findings = nodes
    .filter(({ offline }) => offline !== true)
    .map(async (access) => {
      const { code, stdout, stderr } = await reader.probe(access, unkeptProbe(search));
      if (code !== 0) throw new RemoteError(access.host, code, stderr);
      return parseUnkept(stdout, accepted);
    });
  return (await Promise.all(findings)).flat();
}

/** Those of the releases with `allow: [writes-outside-volumes]`. */
export function allowedLosses({ releases }: Site): AcceptedLoss[] {
  return releases
    .filter(({ allow }) => allow?.includes("writes-outside-volumes"))
    .flatMap(({ namespace, programs, rendering }) => {
      const isShared = releases.filter((release) => release.namespace === namespace).length > 1;
      const containers = isShared ? (programs ?? rendering?.facts?.containers) : undefined;
      return containers?.map(({ name }) => ({ namespace, container: name })) ?? { namespace };
    });
}

/**
 * Those, and the pods in `volumes.abandon`. A line that is left over accepts nothing of a pod's
 * successor.
 */
export const acceptedLosses = (site: Site): AcceptedLoss[] => [
  ...allowedLosses(site),
  ...(site.volumes?.abandon ?? [])
    .filter((entry) => !entry.startsWith("/"))
    .map((entry) => ({ namespace: entry.split("/")[0]!, pod: entry.split("/")[1]! })),
];

/** How the files get into a volume. */
export const keepingAdvice =
  "To keep them, give the container a volume at that folder (a chart has a value for that), and `npx croft preview` prints how to copy them.";

export const describeRefusal = (finding: UnkeptData): string =>
  `the pod ${finding.namespace}/${finding.pod} would be replaced, and lose data: ${finding.problem}. ${keepingAdvice} To accept their loss, add ` +
  `${finding.namespace}/${instanceOf(finding)} to \`volumes.abandon\`; if they are never worth keeping, give its release \`allow: [writes-outside-volumes]\``;

/** Why these nodes may not be drained, restarted or switched off. */
export const drainRefusals = async (...search: Parameters<typeof findUnkept>): Promise<string[]> =>
  (await findUnkept(...search)).map(describeRefusal);

/**
 * Whether a Deployment, StatefulSet or DaemonSet has named this pod. Their random parts have no
 * vowels, and cut a long name.
 */
export function isPodOf(workload: string, pod: string): boolean {
  if (workload.length > 46) return pod.startsWith(workload.slice(0, 46));
  const suffix = /^(-\d+|(-[bcdfghj-np-tv-xz24-9]{4,10}){1,2})?$/;
  return pod.startsWith(workload) && suffix.test(pod.slice(workload.length));
}
