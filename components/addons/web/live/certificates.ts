/** Folder on a control plane with the files that obtain and renew certificates. */
export const renewalFolder = "/usr/local/lib/croft/web";

/**
 * Marks the Secrets that hold ACME certificates. Annotations with the same prefix hold the details.
 */
export const certificateLabel = "croft.internal/certificate";

const annotation = (what: string) =>
  `{.metadata.annotations.${certificateLabel.replace(".", "\\.")}-${what}}`;

/**
 * For kubectl: a line for each, "NAMESPACE/SECRET SERVER NAME CERTIFICATE", the last in base64.
 * Keys are left out.
 */
export const certificateList = `{range .items[*]}{.metadata.namespace}/{.metadata.name} ${annotation("server")} ${annotation("name")} {.data.tls\\.crt}{"\\n"}{end}`;
