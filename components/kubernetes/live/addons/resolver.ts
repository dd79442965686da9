import type { HostAccess } from "../../../../provider/access";
import type { Session } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { noteAddons } from "./addons";
import { nodeConstants } from "../shell";

const named = "resolvConf: /run/systemd/resolve/resolv.conf";

const script = shellScripts(__dirname, "../objects.sh", { ...nodeConstants, RESOLVER_LINE: named });
const look = { text: script("look_at_resolver") };
const forget = { text: script("forget_resolver") };

/**
 * Lets each host that joins from now on use its own resolver. kubeadm finds out where that is, with or without
 * systemd-resolved, unless the cluster's configuration of the kubelet names a file. Releases before 1.36.5 upload the one of
 * the host that has initialised the cluster, and where there is no such file, no pod starts.
 * @see github.com/kubernetes/kubeadm issue 3034
 */
export async function forgetResolver(session: Session, through: HostAccess): Promise<void> {
  if ((await session.probe(through, look)).facts["named"] === undefined) return;
  await session.run(through, forget);
  await noteAddons(session, through, ["ConfigMap/kubelet-config"]);
}
