import { heartbeatAlert } from "./alerts-schema";

/** One panel of a Grafana dashboard. */
export interface Panel {
  readonly title: string;
  /** Grafana's ID of the unit. @see grafana.com, "Standard options definitions" */
  readonly unit: "short" | "percentunit" | "bytes" | "Bps" | "s" | "celsius" | "watt";
  /** PromQL by legend, which may name labels: "{{instance}}". */
  readonly queries: Readonly<Record<string, string>>;
  /** The visualisation. @default "timeseries": a line for each series */
  readonly as?: "timeseries" | "number";
}

/** One Grafana dashboard. */
export interface Dashboard {
  /** Its UID, which is its path below /d/, and the name of its file. */
  readonly name: string;
  readonly title: string;
  /** The dashboard variable at its top. Queries contain it as "$host" or "$price". */
  readonly choice?: "host" | "price";
  readonly panels: readonly Panel[];
}

const cpu = (where: string) =>
  `1 - avg by (instance) (rate(node_cpu_seconds_total{${where}mode="idle"}[5m]))`;
const memory = "1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes";
const disks = (where: string) =>
  `1 - (node_filesystem_avail_bytes{${where}} / node_filesystem_size_bytes and node_filesystem_readonly == 0)`;
const chosen = 'instance="$host"';

/**
 * The dashboards that come with a site. Each query is run in test/lab/operation/monitoring.test.ts.
 */
export const dashboards: readonly Dashboard[] = [
  {
    name: "croft-site",
    title: "The site at a glance",
    panels: [
      {
        title: "Hosts that answer",
        unit: "short",
        as: "number",
        queries: { hosts: 'sum(up{job="host"})' },
      },
      {
        title: "Alerts",
        unit: "short",
        as: "number",
        queries: {
          alerts: `count(ALERTS{alertstate="firing",alertname!="${heartbeatAlert}"}) or vector(0)`,
        },
      },
      {
        title: "Hosts that want a restart",
        unit: "short",
        as: "number",
        queries: { hosts: "sum(node_reboot_required)" },
      },
      { title: "CPU", unit: "percentunit", queries: { "{{instance}}": cpu("") } },
      { title: "Memory", unit: "percentunit", queries: { "{{instance}}": memory } },
      {
        title: "Fullest disk",
        unit: "percentunit",
        queries: { "{{instance}}": `max by (instance) (${disks("")})` },
      },
      {
        title: "Servers behind the balancers",
        unit: "short",
        queries: {
          "{{proxy}}":
            'min by (proxy) (sum by (instance, proxy) (haproxy_server_status{state="UP"}))',
        },
      },
    ],
  },
  {
    name: "croft-host",
    title: "One host",
    choice: "host",
    panels: [
      { title: "CPU", unit: "percentunit", queries: { busy: cpu(`${chosen},`) } },
      {
        title: "Memory",
        unit: "bytes",
        queries: {
          total: `node_memory_MemTotal_bytes{${chosen}}`,
          available: `node_memory_MemAvailable_bytes{${chosen}}`,
        },
      },
      {
        title: "Space in use",
        unit: "percentunit",
        queries: { "{{mountpoint}}": disks(chosen) },
      },
      {
        title: "Disks",
        unit: "Bps",
        queries: {
          "{{device}} reads": `rate(node_disk_read_bytes_total{${chosen}}[5m])`,
          "{{device}} writes": `rate(node_disk_written_bytes_total{${chosen}}[5m])`,
        },
      },
      {
        title: "Network",
        unit: "Bps",
        queries: {
          "{{device}} in": `rate(node_network_receive_bytes_total{${chosen}}[5m])`,
          "{{device}} out": `rate(node_network_transmit_bytes_total{${chosen}}[5m])`,
        },
      },
      {
        title: "Temperature",
        unit: "celsius",
        queries: { "{{chip}} {{sensor}}": `node_hwmon_temp_celsius{${chosen}}` },
      },
    ],
  },
  {
    name: "croft-cluster",
    title: "The cluster",
    panels: [
      {
        title: "Members of etcd",
        unit: "short",
        as: "number",
        queries: { members: 'sum(up{job="etcd"})' },
      },
      {
        title: "Nodes",
        unit: "short",
        as: "number",
        queries: { nodes: 'sum(up{job="kubelet"})' },
      },
      {
        title: "API servers that are ready",
        unit: "short",
        as: "number",
        queries: {
          servers: 'sum(min by (instance) (kubernetes_healthcheck{job="api",type="readyz"}))',
        },
      },
      {
        title: "Memory of pods",
        unit: "bytes",
        queries: { "{{namespace}}/{{pod}}": "topk(10, pod_memory_working_set_bytes)" },
      },
      {
        title: "CPU of pods",
        unit: "short",
        queries: { "{{namespace}}/{{pod}}": "topk(10, rate(pod_cpu_usage_seconds_total[5m]))" },
      },
      {
        title: "Time that etcd waits for its disk",
        unit: "s",
        queries: {
          "{{instance}}":
            "histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))",
        },
      },
      {
        title: "Size of etcd",
        unit: "bytes",
        queries: { "{{instance}}": "etcd_mvcc_db_total_size_in_bytes" },
      },
    ],
  },
  {
    name: "croft-ceph",
    title: "Ceph",
    panels: [
      {
        title: "Warnings and errors",
        unit: "short",
        as: "number",
        queries: {
          all: 'count(max by (name) (ceph_health_detail{name!~"AUTH_INSECURE_.+"}) > 0) or vector(0)',
        },
      },
      {
        title: "Disks that serve",
        unit: "short",
        as: "number",
        queries: { disks: "sum(ceph_osd_up)" },
      },
      {
        title: "Objects without all their copies",
        unit: "short",
        as: "number",
        queries: { objects: "sum(ceph_num_objects_degraded)" },
      },
      {
        title: "Space in use",
        unit: "percentunit",
        queries: { all: "max(ceph_cluster_total_used_raw_bytes / ceph_cluster_total_bytes)" },
      },
      {
        title: "Data of each pool",
        unit: "bytes",
        queries: {
          "{{name}}":
            "max by (name) (ceph_pool_stored * on (instance, pool_id) group_left (name) ceph_pool_metadata)",
        },
      },
      {
        title: "Data read and written",
        unit: "Bps",
        queries: {
          reads: "sum(rate(ceph_pool_rd_bytes[5m]))",
          writes: "sum(rate(ceph_pool_wr_bytes[5m]))",
        },
      },
      {
        title: "Time that disks take for a write",
        unit: "s",
        queries: { "{{ceph_daemon}}": "max by (ceph_daemon) (ceph_osd_commit_latency_ms) / 1000" },
      },
    ],
  },
  {
    name: "croft-power",
    title: "Power",
    choice: "price",
    panels: [
      { title: "Now", unit: "watt", as: "number", queries: { all: "sum(power_watts)" } },
      {
        // A month has 730 hours.
        title: "Cost per month, as in the last 30 days",
        unit: "short",
        as: "number",
        queries: { all: "sum(avg_over_time(power_watts[30d])) * 0.73 * $price" },
      },
      { title: "Hosts", unit: "watt", queries: { "{{host}}": "power_watts" } },
    ],
  },
];
