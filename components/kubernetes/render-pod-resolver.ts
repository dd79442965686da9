import { shellFile } from "../../provider/shell-file";

/** The kubelet reads it whenever it creates a pod. */
export const podResolvConf = "/run/croft/pod-resolv.conf";
export const podResolverScript = "/usr/local/lib/croft/pod-resolver.sh";

const name = "croft-pod-resolver";

/**
 * They run the script when the node's resolver changes, and regularly, for a new wildcard record.
 * The kubelet starts them.
 */
export const podResolverTriggers = [`${name}.path`, `${name}.timer`];

/** The script that writes the pods' resolv.conf, and its units; by path. */
export const podResolverFiles: Readonly<Record<string, string>> = {
  [podResolverScript]: shellFile(__dirname, "pod-resolver.sh", {
    TARGET: podResolvConf,
    WILDCARDS: "/var/lib/croft/kubernetes/wildcard-domains",
  }),
  [`/etc/systemd/system/${name}.service`]: `[Unit]
Description=resolv.conf for pods
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart=/bin/sh ${podResolverScript}
`,
  [`/etc/systemd/system/${name}.path`]: `[Unit]
Description=Changes of the resolv.conf that pods inherit
PartOf=kubelet.service

[Path]
PathChanged=/etc/resolv.conf
PathChanged=/run/systemd/resolve/resolv.conf
`,
  [`/etc/systemd/system/${name}.timer`]: `[Unit]
Description=Regular check of the search domains that pods inherit
PartOf=kubelet.service

[Timer]
OnCalendar=*:0/15
`,
};
