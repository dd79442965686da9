import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { recordAddons } from "./addons";
import { nodeConstants } from "../shell";

const named = "resolvConf: /run/systemd/resolve/resolv.conf";

const script = shellScripts(__dirname, "../objects.sh", { ...nodeConstants, RESOLVER_LINE: named });
const read = { text: script("read_kubelet_resolver") };
const forget = { text: script("forget_resolver") };

/**
 * Lets each host that joins from now on use its own resolver. kubeadm finds out where that is, with
 * or without systemd-resolved, unless the cluster's kubelet configuration sets `resolvConf`.
 * Releases before 1.36.5 upload the path from the host that initialised the cluster, and no pod
 * starts on a host without that file.
 * @see github.com/kubernetes/kubeadm issue 3034
 */
export async function forgetResolver(session: Session, through: HostAccess): Promise<void> {
  if ((await session.probe(through, read)).facts["named"] === undefined) return;
  await session.run(through, forget);
  await recordAddons(session, through, ["ConfigMap/kubelet-config"]);
}
