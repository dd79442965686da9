import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers } from "#provider/silence";
import { type EtcdMember, parseMembers } from "./etcd";
import { settledCluster } from "../inputs";
import { removeMembers } from "./lost-members";
import { readyControlPlane } from "../membership/members";
import { nodeConstants } from "../shell";

const script = shellScripts(__dirname, "etcd.sh", nodeConstants);
const read = { text: script("read_etcd") };
const free = { text: script("free_etcd") };

interface Faults {
  /**
   * Members that have never started. They count towards the quorum, and etcd accepts no other until
   * they have.
   */
  readonly unstarted: readonly EtcdMember[];
  /** Whether it has reached its quota, and refuses every change. */
  readonly full: boolean;
}

async function faultsOf(reader: Reader, members: readonly HostAccess[]): Promise<Faults> {
  const results = await firstThenOthers(
    members,
    async (access) => (await reader.probe(access, read).catch(() => undefined))?.facts,
    (facts) => facts?.["list"] !== undefined,
  );
  const { list = "{}", alarms = "" } = results.find((facts) => facts?.["list"] !== undefined) ?? {};
  return {
    unstarted: parseMembers(list, "").filter(({ name }) => name.startsWith("https://")),
    full: alarms.includes("NOSPACE"),
  };
}

/**
 * "in order", or what is wrong with etcd as a whole. If no member answers, the ControlPlane
 * resources report that.
 */
export async function etcdStatus(reader: Reader, members: readonly HostAccess[]): Promise<string> {
  const { unstarted, full } = await faultsOf(reader, members);
  const problems = [
    ...unstarted.map(({ name }) => `${name} never started`),
    ...(full ? ["full: it refuses every change"] : []),
  ];
  return problems.join("; ") || settledCluster.etcd;
}

/** Removes members that have never started, and frees space if etcd is full. */
export async function restoreEtcd(session: Session, members: readonly HostAccess[]): Promise<void> {
  const { unstarted, full } = await faultsOf(session, members);
  if (unstarted.length === 0 && !full) return;
  const through = await readyControlPlane(session, members);
  await removeMembers(session, through, unstarted);
  if (full) await session.run(through, free, { timeoutSeconds: 900 });
}
