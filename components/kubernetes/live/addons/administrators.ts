import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { transientConfigFile, transientConfigLines } from "../node/files";
import { nodeConstants } from "../shell";

const group = "kubeadm:cluster-admins";

/** What gives admin.conf and the workstation's kubeconfig their permissions. */
export const administrators = `ClusterRoleBinding/${group} or ClusterRole/cluster-admin`;

/**
 * As the API server creates it, which it does only when it starts.
 * @see Kubernetes, "User-facing roles"
 */
const role = {
  apiVersion: "rbac.authorization.k8s.io/v1",
  kind: "ClusterRole",
  metadata: {
    name: "cluster-admin",
    labels: { "kubernetes.io/bootstrapping": "rbac-defaults" },
    annotations: { "rbac.authorization.kubernetes.io/autoupdate": "true" },
  },
  rules: [
    { apiGroups: ["*"], resources: ["*"], verbs: ["*"] },
    { nonResourceURLs: ["*"], verbs: ["*"] },
  ],
};

const script = shellScripts(__dirname, "../objects.sh", {
  ...nodeConstants,
  TRANSIENT_CONFIG_FILE: transientConfigFile,
  ADMINISTRATORS: group,
});
const bind = { text: script("bind_administrators"), vars: { role: JSON.stringify(role) } };

/**
 * Binds the administrators to their role again, and restores that role.
 * @param through a ready control plane
 * @param configuration kubeadm's, as declared
 */
export async function bindAdministrators(
  session: Session,
  through: HostAccess,
  configuration: string,
): Promise<void> {
  await session.run(through, bind, { stdin: transientConfigLines(configuration) });
}
