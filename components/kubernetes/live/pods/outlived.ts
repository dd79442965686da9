import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { rows, words } from "#provider/text";
import { SshApi } from "../api/ssh";
import { factsOfPods } from "./pods";
import { renewOutlived } from "./replace";

/**
 * Pods that are older than their service account, by "NAMESPACE/ACCOUNT"; none if no API answers. A
 * service account that was deleted and recreated is a different one for the API, which refuses the
 * tokens of the former. The kubelet refreshes a pod's token only after 48 minutes. One listing
 * serves all add-ons, which share it in a preview.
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

/** Recreates the pods that are older than one of these service accounts, "NAMESPACE/ACCOUNT". */
export async function restartOutlived(
  session: Session,
  members: readonly HostAccess[],
  accounts: readonly string[],
): Promise<void> {
  const outlived = await outlivedPods(session, members);
  for (const account of accounts.filter((name) => name in outlived)) {
    const path = `/api/v1/namespaces/${account.replace("/", "/serviceaccounts/")}`;
    await renewOutlived(session, await SshApi.through(session, members), path);
  }
}
