import { until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { isError, outagesOf, waitingFor, warningsOf } from "../../live/health";
import { readCluster } from "../../live/read-cluster";
import { fullAdvice, isFull, spaceWarnings } from "../../live/space";
import type { Kind, Session } from "#provider/kind";
import type { CephHealthInputs } from "./resource";

/** How long the gate waits. */
const timeoutSeconds = 600;

/** What keeps the next layer from using the cluster; undefined if nothing does. */
export const obstacles = (facts: ClusterFacts): string | undefined => waitingFor(outagesOf(facts));

async function awaitUsable(session: Session, { members }: CephHealthInputs): Promise<void> {
  const needed = ["osd.*", "mds.*"].map((daemons) => ({ on: members, daemons }));
  // Waiting frees no space.
  const awaited = (facts: ClusterFacts) => (isFull(facts) ? undefined : obstacles(facts));
  const seen = await until(session, members, timeoutSeconds, awaited, () => needed);
  if (isFull(seen.facts)) throw new Error(fullAdvice(seen));
  const warnings = warningsOf(seen.facts);
  if (warnings.length > 0) session.progress(`Ceph warns: ${warnings.join("; ")}`);
}

export const kind: Kind<CephHealthInputs> = {
  type: "croft:storage:CephHealth",
  onChange: { members: "silent", gate: "replace", status: "update" },
  id: ({ gate }) => gate,
  describe: ({ inputs: { gate } }) => ({
    verb: "wait",
    object: `until Ceph serves ${gate}`,
  }),
  async read(reader, declared) {
    const seen = await readCluster(reader, declared.members);
    if (seen === undefined) return undefined;
    const { status } = seen.facts.health;
    return {
      inputs: isError(seen.facts) ? { ...declared, status } : declared,
      warnings: [
        ...spaceWarnings(seen),
        ...warningsOf(seen.facts).map((text) => `Ceph warns: ${text}`),
      ],
    };
  },
  create: awaitUsable,
  update: (session, _olds, news) => awaitUsable(session, news),
  async delete() {
    // A gate leaves nothing behind.
  },
};
