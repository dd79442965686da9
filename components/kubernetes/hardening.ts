import { hkdfSync } from "node:crypto";
import { stringify } from "yaml";
import { auditPolicyFile, encryptionFiles, pkiFolder } from "./live/node/files";

const auditFolder = "/var/log/kubernetes/audit";

/** Flags of the control plane's servers, by name without the dashes. */
export type Flags = Readonly<Record<string, string>>;

/**
 * Every API server has the key, so that all can decrypt before one encrypts, and still can when the
 * setting is removed or an etcd snapshot is restored. The numbers in the comments are checks of the
 * CIS Kubernetes Benchmark 1.12.
 *
 * By kube-bench's definitions, which were read but not run, two scored checks still fail. 1.1.12
 * wants a user `etcd`, but kubeadm runs etcd as root. 1.2.5 wants the kubelets' certificates
 * verified, which would need a controller that approves each renewal; the mesh authenticates both
 * ends of those connections instead.
 */
export function apiServerFlags(hardened: boolean): Flags {
  const file = hardened ? encryptionFiles.encrypting : encryptionFiles.decrypting;
  return {
    "encryption-provider-config": `${pkiFolder}/${file}`,
    ...(hardened && {
      // 1.2.16 to 1.2.19, with the least that they allow.
      "audit-log-path": `${auditFolder}/audit.log`,
      "audit-log-maxage": "30",
      "audit-log-maxbackup": "10",
      "audit-log-maxsize": "100",
      "audit-log-compress": "true",
      "audit-policy-file": `${pkiFolder}/${auditPolicyFile}`,
      ...noProfiling,
      // 1.2.30
      "service-account-extend-token-expiration": "false",
    }),
  };
}

/** 1.2.15, 1.3.2 and 1.4.1 */
export const noProfiling: Flags = { profiling: "false" };

/** An entry of kubeadm's `extraVolumes`. */
export const auditVolume = {
  name: "audit-log",
  hostPath: auditFolder,
  mountPath: auditFolder,
  pathType: "DirectoryOrCreate",
};

/**
 * The files that these flags name, by path below the PKI folder, which the API server mounts and
 * each backup of the cluster has.
 *
 * @param caKey the key of the cluster's CA. The encryption key is derived from it, because it is
 * the one secret that never changes in a cluster's life, and whoever has it can read all Secrets
 * anyway. Changing the derivation makes existing Secrets unreadable.
 * @see kubernetes.io, "Encrypting Confidential Data at Rest"
 */
export function renderApiServerFiles(caKey: string): Record<string, string> {
  const key = hkdfSync("sha256", caKey, "", "croft: encryption of Secrets", 32);
  const secretbox = {
    secretbox: { keys: [{ name: "croft", secret: Buffer.from(key).toString("base64") }] },
  };
  const identity = { identity: {} };
  return {
    [encryptionFiles.decrypting]: renderEncryption([identity, secretbox]),
    [encryptionFiles.encrypting]: renderEncryption([secretbox, identity]),
    [auditPolicyFile]: stringify(auditPolicy),
  };
}

/** @param providers the first one writes, and all of them read */
function renderEncryption(providers: readonly object[]): string {
  return stringify({
    apiVersion: "apiserver.config.k8s.io/v1",
    kind: "EncryptionConfiguration",
    resources: [{ resources: ["secrets"], providers }],
  });
}

/**
 * Logs who changes an object, reads a Secret or enters a container, without any content. The
 * cluster's own routine is left out, so that an idle site writes almost nothing to an SD card. The
 * first rule that matches decides, and without one nothing is logged.
 * @see kubernetes.io, "Auditing"
 */
const auditPolicy = {
  apiVersion: "audit.k8s.io/v1",
  kind: "Policy",
  omitStages: ["RequestReceived"],
  rules: [
    {
      level: "Metadata",
      resources: [{ group: "", resources: ["pods/exec", "pods/attach", "pods/portforward"] }],
    },
    { level: "None", userGroups: ["system:nodes", "system:serviceaccounts:kube-system"] },
    {
      level: "None",
      users: ["system:apiserver", "system:kube-controller-manager", "system:kube-scheduler"],
    },
    {
      level: "None",
      resources: [
        { group: "", resources: ["events"] },
        { group: "events.k8s.io" },
        { group: "coordination.k8s.io" },
        { group: "authentication.k8s.io" },
        { group: "authorization.k8s.io" },
      ],
    },
    {
      level: "Metadata",
      verbs: ["get", "list", "watch"],
      resources: [{ group: "", resources: ["secrets"] }],
    },
    { level: "Metadata", verbs: ["create", "update", "patch", "delete", "deletecollection"] },
  ],
};
