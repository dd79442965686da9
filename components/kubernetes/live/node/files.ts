/** A file to send to a host. */
export interface SentFile {
  readonly path: string;
  /** Octal: "600". */
  readonly mode: string;
  readonly content: string;
}

/** Lines for `receive_files`: mode, path and content, ended by an empty line. */
export function fileLines(files: readonly SentFile[]): string {
  const lines = files.map(
    ({ path, mode, content }) => `${mode} ${path} ${Buffer.from(content).toString("base64")}\n`,
  );
  return `${lines.join("")}\n`;
}

export const pkiFolder = "/etc/kubernetes/pki";

/**
 * The API server's encryption configurations, below that folder. Both decrypt Secrets, but only one
 * encrypts them.
 */
export const encryptionFiles = {
  decrypting: "decrypting.conf",
  encrypting: "encrypting.conf",
} as const;

export const auditPolicyFile = "audit-policy.yaml";

/** The CAs, the service account key and those three files, by path below that folder. */
export type Authorities = Readonly<Record<string, string>>;

/** The files that Pulumi creates; kubeadm creates the rest from them. */
export const authorityFiles = [
  "ca.crt",
  "ca.key",
  "etcd/ca.crt",
  "etcd/ca.key",
  "front-proxy-ca.crt",
  "front-proxy-ca.key",
  "sa.key",
  "sa.pub",
  ...Object.values(encryptionFiles),
  auditPolicyFile,
] as const;

/** Only root may read the keys. */
export function sentAuthorities(authorities: Authorities): SentFile[] {
  return Object.entries(authorities).map(([path, content]) => ({
    path: `${pkiFolder}/${path}`,
    mode: /\.(key|conf)$/.test(path) ? "600" : "644",
    content,
  }));
}

/**
 * kubeadm's configuration for a single command: the copy that a control plane keeps may be lost or
 * edited.
 */
export const transientConfigFile = "/run/croft-kubeadm.yaml";

/** Input of `receive_files` in a script that runs such a command. */
export function transientConfigLines(configuration: string): string {
  return fileLines([{ path: transientConfigFile, mode: "600", content: configuration }]);
}

/** kubeadm's configuration, as a control plane keeps it. */
export function kubeadmFile(content: string): SentFile {
  return { path: "/var/lib/croft/kubernetes/kubeadm.yaml", mode: "600", content };
}
