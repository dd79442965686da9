import { ownEtcd } from "#artifacts/versions";

/**
 * How many minor versions a node may move at once. A control plane one, since kubeadm upgrades a
 * cluster through each of them. A worker as many as its kubelet may lag behind the API, since it
 * may have been off during upgrades.
 * @see kubernetes.io, "Version Skew Policy", section "kubelet"
 */
export const minorSteps = { controlPlane: 1, worker: 3 } as const;

const otherServer = ", API server ";

/**
 * "v1.36.2": a node's version; "v1.36.2, API server v1.37.0" if its kubelet and its server differ:
 * an upgrade is unfinished. One version alone would hide that, or let a revert downgrade the
 * server.
 */
export function nodeVersion(kubelet: string, server = kubelet): string {
  return server === kubelet ? kubelet : `${kubelet}${otherServer}${server}`;
}

/** The versions in a text of `nodeVersion`, the kubelet's first. */
export const versionsIn = (version: string) => version.split(otherServer) as [string, ...string[]];

/**
 * Why a node cannot move from its version to another.
 * @param live what the node runs, in the format of `nodeVersion`; absent for a new node
 * @returns one sentence for each of its versions that cannot; none if it already runs the wanted
 * one
 */
export function upgradeFaults(live: string | undefined, wanted: string, steps: number): string[] {
  if (live === undefined) return [];
  const faults = versionsIn(live).flatMap((version) => stepFaults(version, wanted, steps));
  return faults.length === 0 && steps === minorSteps.controlPlane
    ? etcdFaults(versionsIn(live).at(-1)!, wanted)
    : faults;
}

/** @param live version of the API server, which determines etcd's */
function etcdFaults(live: string, wanted: string): string[] {
  const [from, to] = [parts(live), parts(wanted)];
  const { minor, since } = ownEtcd;
  if (from?.minor !== minor || to?.minor === minor || from.patch >= since) return [];
  return [
    `it runs ${live}, whose etcd is too old for that of ${wanted}; ` +
      `declare v${from.major}.${minor}.${since} or a later release of v${from.major}.${minor} before`,
  ];
}

function stepFaults(live: string, wanted: string, steps: number): string[] {
  const [from, to] = [parts(live), parts(wanted)];
  if (from === undefined || to === undefined)
    return [`${live} to ${wanted}: one of them is not a version`];
  const minors = to.minor - from.minor;
  if (to.major !== from.major || minors > steps) {
    const pace = steps === 1 ? "one minor version" : `${steps} minor versions`;
    return [
      `it runs ${live}, and Kubernetes upgrades ${pace} at a time; ` +
        `declare a v${from.major}.${from.minor + steps} release before ${wanted}`,
    ];
  }
  if (minors < 0 || (minors === 0 && to.patch < from.patch))
    return [`it runs ${live}, and Kubernetes cannot be downgraded; declare ${live} or later`];
  return [];
}

function parts(version: string) {
  const found = /^v(\d+)\.(\d+)\.(\d+)/.exec(version);
  if (found === null) return undefined;
  const [, major, minor, patch] = found.map(Number) as [number, number, number, number];
  return { major, minor, patch };
}
