import { rows } from "#provider/text";

/** One member of the cluster's etcd, as seen by a healthy control plane. */
export interface EtcdMember {
  /** Decimal text, as in the API: too large for a number. */
  readonly id: string;
  /**
   * Its node's; until it has started for the first time, its URL for the others:
   * "https://10.66.0.13:2380".
   */
  readonly name: string;
  readonly learner: boolean;
  /** It answers its health check now. */
  readonly healthy: boolean;
}

interface MemberList {
  members?: {
    ID: string;
    name?: string;
    isLearner?: boolean;
    peerURLs?: string[];
    clientURLs?: string[];
  }[];
}

/**
 * @param json answer of etcd's /v3/cluster/member/list
 * @param healthy client URLs of the members that answered /health, one per line
 */
export function parseMembers(json: string, healthy: string): EtcdMember[] {
  const up = new Set(rows(healthy));
  return ((JSON.parse(json) as MemberList).members ?? []).map((member) => ({
    id: member.ID,
    name: member.name || (member.peerURLs?.[0] ?? ""),
    learner: member.isLearner === true,
    healthy: (member.clientURLs ?? []).some((url) => up.has(url)),
  }));
}

/**
 * Why a member must not leave now: more than half of the voters that remain must be healthy.
 * Otherwise etcd loses its quorum, and the whole cluster stops.
 *
 * @returns undefined if it may leave, or is not a member
 */
export function departureFault(members: readonly EtcdMember[], leaver: string): string | undefined {
  const voters = members.filter((member) => !member.learner);
  if (!voters.some((member) => member.name === leaver)) return undefined;
  const rest = voters.filter((member) => member.name !== leaver);
  if (rest.length === 0) return undefined;
  const quorum = Math.floor(rest.length / 2) + 1;
  const healthy = rest.filter((member) => member.healthy);
  if (healthy.length >= quorum) return undefined;
  const down = rest.filter((member) => !member.healthy).map((member) => member.name);
  return (
    `etcd would lose its quorum, with ${healthy.length} of ${rest.length} remaining members healthy and ` +
    `${quorum} needed (${down.join(", ")} down); bring those back first`
  );
}

/**
 * Why members must not stop even for a moment: more than half of all voters must keep running. With
 * one or two members that is impossible, so there a short outage is the price of any change.
 *
 * @returns undefined if they may stop
 */
export function pauseFault(
  members: readonly EtcdMember[],
  ...pausing: readonly string[]
): string | undefined {
  const voters = members.filter((member) => !member.learner);
  const rest = voters.filter((member) => !pausing.includes(member.name));
  const quorum = Math.floor(voters.length / 2) + 1;
  const down = rest.filter((member) => !member.healthy).map((member) => member.name);
  if (voters.length <= 2 || rest.length - down.length >= quorum) return undefined;
  const needed = `etcd would lose its quorum: ${quorum} of ${voters.length} members must stay healthy`;
  return down.length === 0 ? needed : `${needed} (${down.join(", ")} down); bring those back first`;
}
