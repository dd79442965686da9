import { isReady, type Pod } from "../../components/kubernetes/live/pods/pod";
import type { Release } from "../../components/releases/schema";
import { parseImage } from "../../inventory/image-reference";
import { rows } from "../../provider/text";

/** A container of a pod, or of a workload that has no pod. These are fields of `ps --json`. */
export interface Container {
  readonly release: string;
  readonly container: string;
  readonly image: string;
  /** The image's tag. */
  readonly version: string;
  readonly namespace: string;
  readonly pod: string | null;
  /** The container runtime's. */
  readonly id: string | null;
  readonly host: string | null;
  /** One of ours in lower case, or the reason that Kubernetes gives. */
  readonly state: string;
  readonly restarts: number;
}

/** A line of `list_workloads`. */
function parseObject(row: string) {
  const [
    kind = "",
    namespace = "",
    name = "",
    release,
    ownerKind,
    owner,
    deleted,
    node,
    scale,
    ...rest
  ] = row.split("|");
  const containersAt = (at: number) =>
    rest[at]
      ? rest[at]
          .split(" ")
          .map((container, n) => ({ name: container, image: rest[at + 1]!.split(" ")[n]! }))
      : [];
  return {
    ...{ kind, namespace, release, deleted, node, scale },
    metadata: { name },
    key: `${kind}/${namespace}/${name}`,
    owner: `${ownerKind}/${namespace}/${owner}`,
    containers: containersAt(0),
    initContainers: containersAt(2),
    status: JSON.parse(rest.slice(4).join("|") || "{}") as NonNullable<Pod["status"]>,
  };
}

type Listed = ReturnType<typeof parseObject>;

const statusOf = ({ status }: Listed, container: string) =>
  [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].find(
    ({ name }) => name === container,
  );

function stateOf(object: Listed, container: string, node: Listed | undefined): string {
  const { kind, scale, deleted } = object;
  if (kind === "CronJob") return scale === "true" ? "stopped" : "scheduled";
  if (kind !== "Pod") return scale === "0" ? "stopped" : "pending";
  if (node !== undefined && !isReady(node)) return "host not ready";
  if (deleted) return "stopping";
  const { state, ready } = statusOf(object, container) ?? {};
  if (state?.running) return ready ? "running" : "not ready";
  return (state?.waiting ?? state?.terminated)?.reason ?? "pending";
}

/** The containers of these releases, without pods and init containers that have ended. */
export function parseContainers(
  listing: string,
  releases: readonly Pick<Release, "name" | "namespace">[],
): Container[] {
  const objects = new Map(
    rows(listing)
      .map(parseObject)
      .map((object) => [object.key, object]),
  );
  const rootOf = (object: Listed): Listed =>
    objects.has(object.owner) ? rootOf(objects.get(object.owner)!) : object;
  const all = [...objects.values()];
  const pods = all.filter(
    ({ kind, status }) => kind === "Pod" && !["Succeeded", "Failed"].includes(status.phase ?? ""),
  );
  const busy = new Set(pods.map(rootOf));
  const idle = all.filter(
    (object) => ["Deployment", "StatefulSet", "CronJob"].includes(object.kind) && !busy.has(object),
  );
  const containers = [...pods, ...idle].flatMap((object) => {
    const { namespace, node, kind, metadata } = object;
    // Helm does not know the pods of an operator.
    const neighbours = releases.filter(
      (release) => release.namespace === namespace && !/^(default|kube-system)$/.test(namespace),
    );
    const release = rootOf(object).release || (neighbours.length === 1 ? neighbours[0]!.name : "");
    if (!releases.some(({ name }) => name === release)) return [];
    const unfinished = object.initContainers.filter(
      ({ name }) => statusOf(object, name)?.state.terminated?.exitCode !== 0,
    );
    return [...unfinished, ...object.containers].map(({ name, image }) => ({
      release,
      container: name,
      image,
      version: parseImage(image)?.tag ?? "",
      namespace,
      pod: kind === "Pod" ? metadata.name : null,
      id: statusOf(object, name)?.containerID?.replace("containerd://", "") ?? null,
      host: node || null,
      state: stateOf(object, name, objects.get(`Node//${node}`)),
      restarts: statusOf(object, name)?.restartCount ?? 0,
    }));
  });
  const order = ({ release, container, pod }: Container) => `${release} ${container} ${pod}`;
  return containers.sort((left, right) => (order(left) < order(right) ? -1 : 1));
}
