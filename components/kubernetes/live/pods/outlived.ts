import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows, words } from "#provider/text";
import { readyControlPlane } from "../membership/members";
import { factsOfPods } from "./pods";
import { nodeConstants } from "../shell";

const script = shellScripts(__dirname, "../objects.sh", nodeConstants);
const restart = { text: script("restart_outlived") };

/**
 * Pods that are older than their service account, by "NAMESPACE/ACCOUNT"; none if no API answers. A service account that
 * was deleted and recreated is a different one for the API, which refuses the tokens of the former. The kubelet refreshes
 * a pod's token only after 48 minutes.
 */
export async function outlivedPods(
  reader: Reader,
  members: readonly HostAccess[],
): Promise<Readonly<Record<string, readonly string[]>>> {
  const lines = rows((await factsOfPods(reader, members))["outlived"]).map(words);
  const accounts = [...new Set(lines.map(([account = ""]) => account))];
  return Object.fromEntries(
    accounts.map((account) => [
      account,
      lines.filter(([other]) => other === account).map(([, pod = ""]) => pod),
    ]),
  );
}

/**
 * Recreates the pods of these workloads that are older than their service account.
 * @param workloads "DaemonSet/kube-proxy", by "NAMESPACE/ACCOUNT"
 */
export async function restartOutlived(
  session: Session,
  members: readonly HostAccess[],
  workloads: Readonly<Record<string, string>>,
): Promise<void> {
  const outlived = await outlivedPods(session, members);
  const due = Object.entries(workloads).flatMap(([account, workload]) =>
    (outlived[account] ?? []).map((pod) => `${account.split("/")[0]} ${pod} ${workload}`),
  );
  if (due.length === 0) return;
  const through = await readyControlPlane(session, members);
  const vars = { pods: due.join("\n") };
  await session.run(through, { ...restart, vars }, { timeoutSeconds: 1200 });
}
