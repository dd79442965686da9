/** The managed parts of a Node object. */
export interface NodeFacts {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  /** Sorted, without those that Kubernetes itself sets and removes, and without that of a fence. */
  readonly taints: readonly string[];
  /**
   * Whether it has the taint of a fence, which must stay until the node has its CephFS mount again.
   */
  readonly fenced: boolean;
  readonly schedulable: boolean;
  /** "v1.36.2" */
  readonly kubeletVersion: string;
  readonly ready: boolean;
  /** The message of the Ready condition: "container runtime is down". */
  readonly condition: string;
  /** Its pod CIDRs, "10.244.6.0/24"; none until the cluster has assigned them. */
  readonly podNetworks: readonly string[];
  /**
   * Since when it has been Ready or not Ready, by the API's clock; undefined before its kubelet has
   * reported.
   */
  readonly since: Date | undefined;
}

interface NodeObject {
  metadata?: { labels?: Record<string, string>; annotations?: Record<string, string> };
  spec?: {
    unschedulable?: boolean;
    podCIDRs?: string[];
    taints?: { key: string; value?: string; effect: string }[];
  };
  status?: {
    nodeInfo?: { kubeletVersion?: string };
    conditions?: { type: string; status: string; message?: string; lastTransitionTime?: string }[];
  };
}

/**
 * Taints that the node controllers add and remove by themselves. They never remove
 * `out-of-service`, with which a person releases the pods of a dead node, nor those of a cloud's
 * controllers, which the cluster does not have.
 * @see kubernetes.io, "Taints and Tolerations"; "Node Shutdowns", section "Non-graceful node
 * shutdown handling"
 */
const ownTaints =
  /^node\.kubernetes\.io\/(not-ready|unreachable|unschedulable|network-unavailable|(memory|disk|pid)-pressure)$/;

const isFence = ({ key, value }: { key: string; value?: string }) =>
  key === "node.kubernetes.io/out-of-service" && value === "fenced";

/**
 * @param json a Node as the API returns it
 * @throws SyntaxError if the text is not JSON
 */
export function parseNode(json: string): NodeFacts {
  const node = JSON.parse(json) as NodeObject;
  const ready = node.status?.conditions?.find(({ type }) => type === "Ready");
  return {
    labels: node.metadata?.labels ?? {},
    annotations: node.metadata?.annotations ?? {},
    taints: (node.spec?.taints ?? [])
      .filter((taint) => !ownTaints.test(taint.key) && !isFence(taint))
      .map((taint) => `${taint.key}${taint.value ? `=${taint.value}` : ""}:${taint.effect}`)
      .sort(),
    fenced: node.spec?.taints?.some(isFence) ?? false,
    schedulable: node.spec?.unschedulable !== true,
    kubeletVersion: node.status?.nodeInfo?.kubeletVersion ?? "",
    ready: ready?.status === "True",
    condition: ready?.message ?? "",
    podNetworks: node.spec?.podCIDRs ?? [],
    since: ready?.lastTransitionTime === undefined ? undefined : new Date(ready.lastTransitionTime),
  };
}

/** The live values of the declared labels; other labels are not a difference. */
export function managedLabels(
  live: Readonly<Record<string, string>>,
  declared: Readonly<Record<string, string>>,
): Record<string, string> {
  return Object.fromEntries(
    Object.keys(declared).flatMap((key) => (key in live ? [[key, live[key]!]] : [])),
  );
}

/** Arguments of `kubectl label`: the new values, and "key-" for labels to remove. */
export function labelChanges(
  live: Readonly<Record<string, string>>,
  wanted: Readonly<Record<string, string>>,
): string[] {
  return [
    ...Object.entries(wanted)
      .filter(([key, value]) => live[key] !== value)
      .map(([key, value]) => `${key}=${value}`),
    ...Object.keys(live)
      .filter((key) => !(key in wanted))
      .map((key) => `${key}-`),
  ];
}

/**
 * Arguments of `kubectl taint`. A new value replaces the old taint: a node has one per key and
 * effect.
 */
export function taintChanges(live: readonly string[], wanted: readonly string[]): string[] {
  const slot = (taint: string) => taint.replace(/=[^:]*/, "");
  const kept = new Set(wanted.map(slot));
  return [
    ...wanted.filter((taint) => !live.includes(taint)),
    ...live.filter((taint) => !kept.has(slot(taint))).map((taint) => `${slot(taint)}-`),
  ];
}
