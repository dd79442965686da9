import { until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { look } from "../../live/look";
import { fullAdvice, isFull, spaceWarnings } from "../../live/space";
import type { Kind, Session } from "../../../../provider/kind";
import type { CephHealthInputs } from "./resource";

/** How long the gate waits. */
const patienceSeconds = 600;

type Health = Pick<ClusterFacts, "health" | "errors" | "inactive" | "filesystems">;

const isAboutOldKeys = (code: string) => code.startsWith("AUTH_INSECURE_");

/** To Ceph, a daemon's key of the old type is an error. That daemon works, and waiting gives it no other key. */
const isError = ({ health, errors }: Health) =>
  health.status === "HEALTH_ERR" && !(errors.length > 0 && errors.every(isAboutOldKeys));

/** What keeps the next layer from using the cluster, in words; undefined if nothing does. Warnings do not. */
export function obstacles(facts: Health): string | undefined {
  const { inactive, filesystems } = facts;
  const unserved = filesystems.filter(({ active }) => !active).map(({ name }) => name);
  const found = [
    ...(isError(facts) ? [`HEALTH_ERR: ${warningsOf(facts).join("; ")}`] : []),
    ...(inactive > 0 ? [`${inactive} placement groups are not active`] : []),
    ...(unserved.length > 0 ? [`no metadata server serves ${unserved.join(", ")}`] : []),
  ];
  return found.length === 0 ? undefined : `waiting for Ceph: ${found.join("; ")}`;
}

/**
 * In Ceph's words, sorted. None from checks that somebody has muted, if there are no others, and none about keys of an old
 * type but errors: the hosts' own clients know no other.
 */
function warningsOf({ health, errors }: Health): string[] {
  if (health.status === "HEALTH_OK") return [];
  return Object.entries(health.checks)
    .filter(([code]) => !isAboutOldKeys(code) || errors.includes(code))
    .map(([, text]) => text)
    .sort();
}

async function opened(session: Session, { members }: CephHealthInputs): Promise<void> {
  const needed = ["osd.*", "mds.*"].map((daemons) => ({ on: members, daemons }));
  // Waiting makes no room.
  const awaited = (facts: ClusterFacts) => (isFull(facts) ? undefined : obstacles(facts));
  const seen = await until(session, members, patienceSeconds, awaited, () => needed);
  if (isFull(seen.facts)) throw new Error(fullAdvice(seen));
  const warnings = warningsOf(seen.facts);
  if (warnings.length > 0) session.progress(`Ceph warns: ${warnings.join("; ")}`);
}

export const kind: Kind<CephHealthInputs> = {
  type: "croft:storage:CephHealth",
  onChange: { members: "silent", gate: "replace", status: "update" },
  id: ({ gate }) => gate,
  sentence: (_verb, { gate }) => `wait until Ceph serves ${gate}`,
  async read(reader, declared) {
    const seen = await look(reader, declared.members);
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
  create: opened,
  update: (session, _olds, news) => opened(session, news),
  async delete() {
    // A gate leaves nothing behind.
  },
};
