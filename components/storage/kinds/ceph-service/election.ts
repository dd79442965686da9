import type { CephCommand } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";

type Election = ClusterFacts["election"];

/** Each of these starts an election, which the next one has to wait for. */
const retried = { to: "mon", retrySeconds: 60 } as const;

/**
 * Sets the list of monitors that may not become leader. The classic election strategy refuses any change to that list.
 * @see docs.ceph.com, "Configuring Monitor Election Strategies"
 */
export function electionCommands(
  { classic, disallowed }: Election,
  wanted: readonly string[],
): CephCommand[] {
  if (classic && wanted.length === 0) return [];
  const change = (verb: "add" | "rm") => (name: string) => ({
    prefix: `mon ${verb} disallowed_leader`,
    name,
  });
  return [
    ...(classic ? [{ prefix: "mon set election_strategy", strategy: "disallow" }] : []),
    ...disallowed.filter((name) => !wanted.includes(name)).map(change("rm")),
    ...wanted.filter((name) => !disallowed.includes(name)).map(change("add")),
  ].map((command) => ({ ...retried, command }));
}

/** The monitors that cannot lead now. */
export const neverLeading = ({ classic, disallowed }: Election) => (classic ? [] : disallowed);
