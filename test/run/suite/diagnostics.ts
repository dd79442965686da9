import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hostsOnMachine } from "./labs";

/**
 * On a control plane, it asks that host's own API server, since the load balancer may be what has
 * failed.
 */
const kubectl = (args: string) => `manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
[ -f $manifest ] || exit 0
address=$(sed -n 's/.*--advertise-address=//p' $manifest)
case $address in *:*) address="[$address]" ;; esac
kubectl --kubeconfig /etc/kubernetes/admin.conf --server "https://$address:6443" --request-timeout 15s ${args}`;

const scripts = {
  journal: "journalctl --no-pager --lines 20000",
  pods: kubectl("get pods --all-namespaces --output wide"),
  events: kubectl("get events --all-namespaces --sort-by .lastTimestamp"),
};

/**
 * Saves the journal of each host, and the pods and events that each control plane knows. If a host
 * cannot answer, its file has the error.
 * @param scratch only the labs below this folder are read
 */
export async function saveDiagnostics(scratch: string, folder: string): Promise<void> {
  const hosts = await hostsOnMachine(() => undefined);
  for (const { docker, container, project } of hosts) {
    if (!project.startsWith(`${scratch}/`)) continue;
    mkdirSync(folder, { recursive: true });
    for (const [name, script] of Object.entries(scripts)) {
      const options = { allowFailure: true, timeoutSeconds: 60 };
      const { stdout, stderr } = await docker.runWith(
        options,
        "exec",
        container,
        "sh",
        "-c",
        script,
      );
      if (stdout + stderr !== "")
        writeFileSync(join(folder, `${container}.${name}.txt`), stdout + stderr);
    }
  }
}
