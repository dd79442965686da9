import { stringify } from "yaml";
import type { Host } from "#inventory/site";
import type { Job, Probe } from "./plan";
import { inMesh, localPorts, ports } from "../../common/metrics-ports";

/**
 * @param rules paths of the files with alerting rules
 * @param applications whether any container has `metrics`
 * @see prometheus.io, "Configuration"
 */
export function renderPrometheus(
  jobs: readonly Job[],
  probes: readonly Probe[],
  host: Host,
  rules: readonly string[],
  applications = false,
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
    // These intervals limit how soon a host that is down can be noticed.
    global: { scrape_interval: "15s", evaluation_interval: "15s" },
    rule_files: rules,
    alerting: {
      alertmanagers: [{ static_configs: [{ targets: [inMesh(host, ports.alertmanager)] }] }],
    },
    scrape_configs: [
      ...jobs.map(({ name, targets }) => ({
        job_name: name,
        ...scrapeSettings[name],
        static_configs: Object.entries(targets).map(([instance, target]) => ({
          targets: [target],
          labels: { instance },
        })),
      })),
      ...(probes.length === 0 ? [] : [certificates]),
      ...(applications ? [applicationsJob] : []),
    ],
  });
}

/** Prometheus's client certificate and key for the cluster, and the cluster's CA certificate. */
export const clusterIdentity = "/etc/prometheus/croft/kubernetes.pem";

const asClient = { cert_file: clusterIdentity, key_file: clusterIdentity };

/**
 * Through an API server, since the monitoring host need not be a node, and only nodes can reach
 * pods.
 */
const applicationsJob = {
  job_name: "application",
  scheme: "https",
  tls_config: { ...asClient, ca_file: clusterIdentity },
  // A pod's redirect must not make Prometheus request something else with its certificate.
  follow_redirects: false,
  // One application must not fill the memory and the disk of the monitoring host.
  sample_limit: 10_000,
  http_sd_configs: [{ url: `http://127.0.0.1:${localPorts.targets}/`, refresh_interval: "30s" }],
};

/**
 * Scrape settings of the jobs that need more than plain HTTP at /metrics. Of the thousands of
 * series that Kubernetes exposes, only the API servers' health checks and each pod's resource usage
 * are scraped.
 */
const scrapeSettings: Readonly<Partial<Record<Job["name"], object>>> = {
  api: {
    scheme: "https",
    metrics_path: "/metrics/slis",
    tls_config: { ...asClient, ca_file: clusterIdentity },
  },
  // Each scrape lists all pods, and may have to wait for API servers that are down.
  pods: { scrape_interval: "1m", scrape_timeout: "30s" },
  kubelet: {
    scheme: "https",
    metrics_path: "/metrics/resource",
    // A kubelet signs its own certificate, and the mesh has authenticated the host.
    tls_config: { ...asClient, insecure_skip_verify: true },
  },
};

/**
 * The blackbox exporter's modules for web apps and certificates. Only a certificate's expiry
 * matters here: verifying its issuer is up to the clients.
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
