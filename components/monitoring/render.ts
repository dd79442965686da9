import { stringify } from "yaml";
import type { Host } from "../../inventory/site";
import type { Job, Probe } from "./plan";
import { inMesh, ports } from "../metrics-ports";
import type { Monitoring } from "./schema";

/**
 * @param alerts path of the rules
 * @see prometheus.io, "Configuration"
 */
export function renderPrometheus(
  jobs: readonly Job[],
  probes: readonly Probe[],
  host: Host,
  alerts: string,
): string {
  const certificates = {
    job_name: "certificate",
    metrics_path: "/probe",
    scrape_interval: "1m",
    static_configs: probes.map(({ parameters, ...labels }) => ({
      targets: [inMesh(host, ports.probe)],
      labels: {
        ...labels,
        ...Object.fromEntries(
          Object.entries(parameters).map(([name, value]) => [`__param_${name}`, value]),
        ),
      },
    })),
  };
  return stringify({
    // A host that is away is noticed after one of these, whatever else waits.
    global: { scrape_interval: "15s", evaluation_interval: "15s" },
    rule_files: [alerts],
    alerting: {
      alertmanagers: [{ static_configs: [{ targets: [inMesh(host, ports.alertmanager)] }] }],
    },
    scrape_configs: [
      ...jobs.map(({ name, targets }) => ({
        job_name: name,
        ...ways[name],
        static_configs: Object.entries(targets).map(([instance, target]) => ({
          targets: [target],
          labels: { instance },
        })),
      })),
      ...(probes.length === 0 ? [] : [certificates]),
    ],
  });
}

/** Certificate and key that the cluster knows Prometheus by, and the certificate of the cluster's authority. */
export const clusterIdentity = "/etc/prometheus/croft/kubernetes.pem";

const asClient = { cert_file: clusterIdentity, key_file: clusterIdentity };

/**
 * How to read what does not answer with plain HTTP at /metrics. Of the thousands of numbers that Kubernetes has, these are
 * the health of the API servers' parts, and what each pod uses.
 */
const ways: Readonly<Partial<Record<Job["name"], object>>> = {
  api: {
    scheme: "https",
    metrics_path: "/metrics/slis",
    tls_config: { ...asClient, ca_file: clusterIdentity },
  },
  // Each reading lists all pods, and may have to wait for API servers that are away.
  pods: { scrape_interval: "1m", scrape_timeout: "30s" },
  kubelet: {
    scheme: "https",
    metrics_path: "/metrics/resource",
    // A kubelet signs its own certificate, and the mesh has proved which host it is.
    tls_config: { ...asClient, insecure_skip_verify: true },
  },
};

/**
 * How the blackbox exporter looks at pages and certificates. Of those, only their end counts here: who signed them is between
 * the programs that use them.
 */
export function renderProbes(): string {
  const tls_config = { insecure_skip_verify: true };
  return stringify({
    modules: {
      tls: { prober: "tcp", tcp: { tls: true, tls_config } },
      page: { prober: "http", http: { tls_config, follow_redirects: false } },
    },
  });
}

/** @see prometheus.io, "Alerting configuration" */
export function renderAlertmanager({ webhook }: Monitoring): string {
  return stringify({
    route: {
      receiver: "home",
      group_by: ["alertname"],
      // What fails together is told together, but a host that is away has to be known within two minutes.
      group_wait: "10s",
      group_interval: "1m",
      repeat_interval: "3d",
    },
    receivers: [
      { name: "home", ...(webhook === undefined ? {} : { webhook_configs: [{ url: webhook }] }) },
    ],
  });
}
