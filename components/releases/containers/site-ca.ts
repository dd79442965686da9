/** The public CAs and the site's own in one file, for containers with `trustSiteCa`. */
export const caBundle = {
  onHost: "/run/croft-site-ca/bundle.crt",
  inContainer: "/etc/croft/ca-bundle.crt",
} as const;

/**
 * Of OpenSSL and Go, curl, Git, Node.js, and Python's Requests. All but that of Node.js replace the
 * image's own CAs.
 */
export const caVariables = Object.fromEntries(
  [
    "SSL_CERT_FILE",
    "CURL_CA_BUNDLE",
    "GIT_SSL_CAINFO",
    "NODE_EXTRA_CA_CERTS",
    "REQUESTS_CA_BUNDLE",
  ].map((name) => [name, caBundle.inContainer]),
);

export const trustsSiteCa = (release: {
  readonly programs?: readonly { readonly trustSiteCa?: true }[];
}) => release.programs?.some(({ trustSiteCa }) => trustSiteCa) ?? false;
