import { apiPort } from "#inventory/api-port";
import { type Host, type Site, withRole } from "#inventory/site";
import { shellFile } from "#provider/shell-file";
import { inMesh, ports } from "../../common/metrics-ports";
import { scheduledJobs } from "../../releases/containers/jobs";
import type { Daemon } from "./daemons";
import { clusterIdentity } from "./render";

const script = "/usr/local/lib/croft/pods.py";
const jobsScript = "/usr/local/lib/croft/jobs.py";
export const podsSettings = "/etc/prometheus/croft/pods.json";
const unit = "croft-pods.service";

const unitText = (main: string) => `[Unit]
Description=Failing pods for Prometheus
PartOf=prometheus.service

[Service]
User=prometheus
NoNewPrivileges=yes
ExecStart=/usr/bin/python3 ${main} ${podsSettings}
Restart=always
RestartSec=5
`;

/**
 * `PartOf` alone would not stop it at the end: its file is removed before Prometheus stops.
 * @see systemd.unit(5)
 */
const together = `[Unit]\nUpholds=${unit}\nPropagatesStopTo=${unit}\n`;

/**
 * Prometheus with the exporter that queries the API for pods, if there is a cluster. Kubelets
 * report only running containers, and Debian's Prometheus is built without Kubernetes service
 * discovery. systemd keeps that exporter running as long as Prometheus does, so it needs no
 * resource of its own.
 */
export function withPodsExporter(site: Site, host: Host, prometheus: Daemon): Daemon {
  if (site.kubernetes === undefined) return prometheus;
  const servers = withRole(site, "control-plane").map((host) => inMesh(host, apiPort));
  const jobs = scheduledJobs(site.releases);
  const hasJobs = jobs.length > 0;
  const values = {
    address: host.meshAddress,
    port: ports.pods,
    identity: clusterIdentity,
    servers,
    ...(hasJobs && { jobs }),
  };
  return {
    ...prometheus,
    dropIns: { "20-croft-pods.conf": together },
    files: {
      ...prometheus.files,
      [`/etc/systemd/system/${unit}`]: unitText(hasJobs ? jobsScript : script),
      ...(hasJobs && { [jobsScript]: shellFile(__dirname, "jobs.py") }),
      [script]: shellFile(__dirname, "pods.py"),
      [podsSettings]: `${JSON.stringify(values, null, 2)}\n`,
    },
  };
}

/**
 * The RBAC objects that let this user list pods and events, and on a site with scheduled jobs also
 * those.
 */
export function renderPodsRbac(user: string, site: Site) {
  const jobs = { apiGroups: ["batch"], resources: ["cronjobs", "jobs"], verbs: ["list"] };
  const apiGroup = "rbac.authorization.k8s.io";
  const named = { apiVersion: `${apiGroup}/v1`, metadata: { name: user } };
  return [
    {
      kind: "ClusterRole",
      ...named,
      rules: [
        { apiGroups: [""], resources: ["pods", "events"], verbs: ["list"] },
        ...(scheduledJobs(site.releases).length > 0 ? [jobs] : []),
      ],
    },
    {
      kind: "ClusterRoleBinding",
      ...named,
      roleRef: { apiGroup, kind: "ClusterRole", name: user },
      subjects: [{ apiGroup, kind: "User", name: user }],
    },
  ];
}
