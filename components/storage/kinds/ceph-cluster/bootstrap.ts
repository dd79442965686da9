import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { clearClusterCache } from "../../live/read-cluster";
import { bootstrapRecord } from "../../live/session";
import type { CephClusterInputs } from "./resource";

const FORGET = `rm -f ${bootstrapRecord}`;

const script = shellScripts(__dirname, "kind.sh", { BOOTSTRAP_RECORD: bootstrapRecord });
const SURVEY = script("survey_host");
const BOOTSTRAP = script("bootstrap_cluster");

interface Found {
  readonly access: HostAccess;
  readonly clusters: readonly string[];
  readonly begun: string;
  readonly osds: boolean;
}

/**
 * Creates the cluster on the first member, unless an earlier run has.
 * @throws Error naming the cluster that is in the way, or the members that do not answer
 */
export async function bootstrap(session: Session, inputs: CephClusterInputs): Promise<void> {
  const { members, fsid, image, monitorAddresses } = inputs;
  // All members must answer: one that does not may run this cluster already, and there would be a
  // second one.
  const found = await Promise.all(members.map((access) => surveyHost(session, access)));
  for (const { access, clusters } of found) {
    const other = clusters.find((cluster) => cluster !== fsid);
    if (other !== undefined)
      throw new Error(
        `${access.host} runs another Ceph cluster, ${other}; to destroy it, run: ` +
          `cephadm rm-cluster --fsid ${other} --force --zap-osds`,
      );
  }
  const unfinished = found.find(({ begun }) => begun === fsid);
  // A second host or an OSD shows that somebody has completed it by hand. There may be data, so
  // nothing is cleared.
  const complete = found.some(
    ({ clusters, begun, osds }) => clusters.includes(fsid) && (begun !== fsid || osds),
  );
  if (complete) {
    if (unfinished !== undefined) await session.run(unfinished.access, { text: FORGET });
    return;
  }
  const first = unfinished ?? found[0];
  if (first === undefined) throw new Error("a Ceph cluster needs a host");
  const vars = {
    fsid,
    image,
    address: monitorAddresses[first.access.host] ?? "",
    settings: renderSettings(inputs.config),
  };
  await session.run(first.access, { text: BOOTSTRAP, vars }, { timeoutSeconds: 900 });
  clearClusterCache();
}

async function surveyHost(session: Session, access: HostAccess): Promise<Found> {
  const { stdout, facts } = await session.probe(access, { text: SURVEY });
  const osds = facts["osds"] !== undefined;
  return { access, clusters: rows(stdout), begun: facts["begun"] ?? "", osds };
}

/**
 * Options that must be set before the first daemon starts: the global ones, in the format of
 * ceph.conf. The first manager keeps running with this file, which overrides the configuration
 * database. The defaults of pools are therefore left out, since they change with
 * `storage.replicas`.
 */
export function renderSettings(config: Readonly<Record<string, string>>): string {
  const lines = Object.entries(config)
    .filter(([key]) => key.startsWith("global/") && !key.startsWith("global/osd_pool_default_"))
    .map(([key, value]) => `${key.slice("global/".length)} = ${value}\n`)
    .sort();
  return `[global]\n${lines.join("")}`;
}
