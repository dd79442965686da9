import { z } from "zod";
import { quoted } from "../../inventory/one-line";

/**
 * Croft, the load balancers or kubeadm's probes depend on these, also where a server would start
 * with another value.
 */
const reservedFlags = new Set(
  `advertise-address anonymous-auth bind-address client-ca-file encryption-provider-config etcd-cafile etcd-certfile
   etcd-keyfile etcd-prefix etcd-servers etcd-servers-overrides secure-port service-account-key-file
   service-account-signing-key-file service-cluster-ip-range tls-cert-file tls-private-key-file`.split(
    /\s+/,
  ),
);

/** The same for the kubelet. */
const reservedFields = new Set(
  `apiVersion cgroupDriver containerRuntimeEndpoint healthzBindAddress healthzPort kind port resolvConf rotateCertificates
   shutdownGracePeriod shutdownGracePeriodCriticalPods staticPodPath`.split(/\s+/),
);

const reserved = "Croft depends on its own value of this option; remove it";

function flagReason(name: string, value: unknown): string | undefined {
  if (/^--[a-z][a-z0-9-]*$/.test(name))
    return `must not begin with dashes; rename it to ${name.slice(2)}`;
  if (!/^[a-z][a-z0-9-]*$/.test(name))
    return `${quoted(name)} is not the name of a flag; remove it`;
  if (reservedFlags.has(name)) return reserved;
  return /\p{Cc}/u.test(String(value))
    ? "has a line break; write the value on one line"
    : undefined;
}

function fieldReason(name: string): string | undefined {
  if (/^[a-z][A-Za-z0-9]*$/.test(name)) return reservedFields.has(name) ? reserved : undefined;
  const meant = name.replace(/^-+/, "").replace(/-(.)/g, (_, next: string) => next.toUpperCase());
  const advice = /^[a-z][A-Za-z0-9]*$/.test(meant) ? `rename it to ${meant}` : "remove it";
  return `${quoted(name)} is not a field of a KubeletConfiguration; ${advice}`;
}

const eachEntry =
  (reason: (name: string, value: unknown) => string | undefined) =>
  (entries: Readonly<Record<string, unknown>>, context: z.RefinementCtx) => {
    for (const [name, value] of Object.entries(entries)) {
      const message = reason(name, value);
      if (message !== undefined) context.addIssue({ code: "custom", path: [name], message });
    }
  };

/** The fields of the section `kubernetes` that configure its servers. */
export const optionFields = {
  hardened: z
    .boolean()
    .default(true)
    .describe(
      "Whether to harden the cluster: encrypted Secrets, an audit log, no profiling, and strict " +
        "file modes.",
    )
    .meta({ examples: [false] }),
  apiServerArgs: z
    .record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
    .superRefine(eachEntry(flagReason))
    .optional()
    .describe(
      "More flags of the API server, without their dashes. They are rolled out " +
        "one node at a time, and undone only if the first server does not start with them. A file that they name must be " +
        "in `/etc/kubernetes/pki` or `/etc/ssl/certs` of every control plane.",
    )
    .meta({ examples: [{ "oidc-issuer-url": "https://id.example.org", "oidc-client-id": "k8s" }] }),
  kubeletConfig: z
    .record(z.string(), z.unknown())
    .superRefine(eachEntry(fieldReason))
    .optional()
    .describe(
      "Fields of every node's KubeletConfiguration, rolled out like `apiServerArgs`. `seccompDefault` is `true` by default. A `maxPods` below a node's present count stops pods.",
    )
    .meta({ examples: [{ maxPods: 200 }] }),
};
