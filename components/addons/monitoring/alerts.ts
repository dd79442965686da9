import { stringify } from "yaml";
import type { Site } from "#inventory/site";
import { planBackups } from "../../data/backups/plan";
import { scheduledJobs } from "../../releases/containers/jobs";
import { graceSeconds } from "../../releases/containers/schedule";
import { claimsVolumes, hasVolumes } from "../../data/volumes/plan";
import { type Alert, heartbeatAlert } from "./alerts-schema";
import { backupAlerts } from "./backup-alerts";
import { scrapedContainers } from "./targets";
import { upsAlerts } from "./ups";

/** Disks of the host itself. What cannot be written, such as a CD, is always full. */
const free = `(node_filesystem_avail_bytes{fstype!~"tmpfs|ceph|nfs.*|fuse.*"} / node_filesystem_size_bytes and node_filesystem_readonly == 0)`;

/**
 * In five of the last six hours. A trend of minutes, such as a new host's downloads, says nothing
 * about a day.
 */
const hasHistory = "count_over_time(node_filesystem_avail_bytes[6h:5m]) > 60";

/**
 * In each of the last three hours, which the restarts after a power cut do not span. The hours
 * overlap by one scrape.
 */
const restarting = ["", " offset 1h", " offset 2h"]
  .map((then) => `increase(croft_pod_restarts_total[61m]${then}) > 0`)
  .join(" and ");

/**
 * Only alerts that the operator has to act on. A rule about something that a site does not have
 * never fires.
 * @see prometheus.io, "Alerting rules"
 */
const alerts: Readonly<Record<string, Alert>> = {
  HostAway: {
    expr: `up{job="host"} == 0`,
    // Scraping, evaluation and grouping take another 40 seconds at most, so the alert is sent
    // within two minutes.
    for: "45s",
    summary: "{{ $labels.instance }} does not answer",
    description:
      "Look at its power and network. If it has to stay away, declare it `state: offline`, so that it stops no run of Croft.",
  },
  PageDown: {
    // The status is 0 without a response. A web app that requires a login, or has nothing at "/",
    // does answer.
    expr: "count by (instance) (probe_http_status_code) unless on (instance) (probe_http_status_code > 0 < 500)",
    for: "5m",
    summary: "The page {{ $labels.instance }} does not answer",
    description:
      "`npx croft preview` says what is down. If the page's program is outside the cluster, look at its machine.",
  },
  PodFailing: {
    // A pod that crashes may be ready for a moment after each start. One that is gone no longer
    // counts.
    expr: `max by (namespace, pod) (croft_pod_failing and (avg_over_time(croft_pod_failing[5m]) > 0.5 or ${restarting}))`,
    for: "10m",
    summary: "The pod {{ $labels.namespace }}/{{ $labels.pod }} keeps failing",
    description:
      "`npx croft kubectl -- -n {{ $labels.namespace }} describe pod {{ $labels.pod }}` says why, and `npx croft logs RELEASE` has its last log lines.",
  },
  DiskFull: {
    expr: `${free} < 0.03 or ${free} < 0.25 and predict_linear(node_filesystem_avail_bytes[6h], 86400) < 0 and ${hasHistory}`,
    for: "10m",
    summary: "{{ $labels.mountpoint }} of {{ $labels.instance }} is full within a day",
    description:
      "`du -xhd2 {{ $labels.mountpoint }} | sort -h | tail` shows there what takes the space.",
  },
  DiskFailing: {
    // Debian's collector also prints 0 for a disk without SMART. NVMe disks always have it, but
    // never report it as enabled.
    expr: 'smartmon_device_smart_healthy == 0 and (smartmon_device_smart_enabled == 1 or smartmon_device_smart_enabled{type=~"nvme.*|snt.*"})',
    for: "20m",
    summary: "{{ $labels.disk }} of {{ $labels.instance }} says that it fails",
    description:
      "Save what is on this disk only, and replace it. If it is Ceph's, remove it from the inventory first: `npx croft up` then moves its data to the others.",
  },
  CephUnhealthy: {
    // Keys of an old type are no fault: the hosts' own clients support no other. Without a manager,
    // there are no health metrics.
    expr: `count(max by (name) (ceph_health_detail{name!~"AUTH_INSECURE_.+"}) > 0) > 0 and max(ceph_health_status) > 0 or max(up{job="ceph"}) == 0`,
    for: "1h",
    summary: "Ceph has not been healthy for an hour",
    description:
      "`npx croft preview` says why, as does `cephadm shell ceph health detail` on a storage host.",
  },
  EtcdWithoutSpare: {
    // The quorum of three members is two, and so is that of two. A single one never had a spare.
    expr: 'sum(up{job="etcd"}) <= floor(count(up{job="etcd"}) / 2) + 1 and count(up{job="etcd"}) > 2',
    for: "5m",
    summary: "If one more control plane fails, the cluster's API stands still",
    description:
      "Bring back the control plane that does not answer, or remove it from the inventory.",
  },
  CertificateEnds: {
    expr: "min without (through) (probe_ssl_earliest_cert_expiry) - time() < 14 * 86400",
    for: "1h",
    summary: "The certificate of {{ $labels.instance }} ends in {{ humanizeDuration $value }}",
    description: "`npx croft up` renews it.",
  },
  BackupOld: {
    expr: "time() - croft_backup_seconds > 2 * 86400",
    for: "5m",
    summary: "The last backup of {{ $labels.instance }} is {{ humanizeDuration $value }} old",
    description:
      "`npx croft preview` says why. `systemctl start croft-backup` there makes one now.",
  },
  TooHot: {
    // A Raspberry Pi throttles at 80 degrees.
    expr: "max by (instance) (node_hwmon_temp_celsius or node_thermal_zone_temp) > 80",
    for: "10m",
    summary: `{{ $labels.instance }} has {{ printf "%.0f" $value }} °C`,
    description: "Clean its fan and let air through, or give it less to do.",
  },
};

const clusterAlerts: Readonly<Record<string, Alert>> = {
  PodEvicted: {
    expr: "max by (node, namespace, pod) (croft_pod_evicted) > 0",
    for: "0s",
    summary: "{{ $labels.node }} has evicted the pod {{ $labels.namespace }}/{{ $labels.pod }}",
    description: "It was short of memory or disk space. `npx croft status` says which.",
  },
};

/** Several hosts export the same series. */
const failoverAlerts: Readonly<Record<string, Alert>> = {
  HostFenced: {
    expr: "max by (fenced_host) (croft_host_fenced) > 0",
    for: "0s",
    summary:
      "{{ $labels.fenced_host }} was fenced, and its applications were restarted on other hosts",
    description: "Look at its power and network. It rejoins by itself once it is back.",
  },
  FailoverBlocked: {
    // The five minutes count for each reason, so one that the hosts give only in passing is not
    // sent.
    expr: "max by (lost_host, reason) (croft_failover_blocked) > 0",
    for: "5m",
    summary: "The applications of {{ $labels.lost_host }} cannot fail over: {{ $labels.reason }}",
    description:
      "They stay down until the host is back or the cause is gone. `npx croft status` says more.",
  },
};

const copyAlerts: Readonly<Record<string, Alert>> = {
  BackupCopyOld: {
    expr: "time() - croft_backup_copy_seconds > 2 * 86400",
    for: "5m",
    summary: "The backups have not been copied to the bucket for {{ humanizeDuration $value }}",
    description:
      "`npx croft preview` says why. `systemctl start croft-backup-copy` on {{ $labels.instance }} copies them now.",
  },
};

const lifecycleAlerts: Readonly<Record<string, Alert>> = {
  OperationStalled: {
    expr: "time() - max by (release, operation) (croft_operation_stalled_seconds) < 86400",
    for: "0s",
    summary:
      "The {{ $labels.operation }} of the release {{ $labels.release }} has stalled, and was ended",
    description:
      "A disk, a mount or the backup server may hang. `npx croft status` says whether the release runs.",
  },
};

/** Not from a host that has stopped measuring, whose last metrics stay. */
const measured = (metric: string) =>
  `max by (volume, location) (${metric} and on (instance) (time() - croft_volumes_measured_seconds < 6 * 3600))`;

const volumeAlerts: Readonly<Record<string, Alert>> = {
  VolumeAboveSize: {
    expr: `${measured("croft_volume_used_bytes")} > ${measured("croft_volume_declared_bytes")}`,
    for: "5m",
    summary:
      "The volume {{ $labels.volume }} has {{ humanize1024 $value }}B, more than its declared size",
    description:
      "Delete what it does not need, or raise its size as `npx croft status` says. Volumes are measured every hour.",
  },
};

const jobAlerts: Readonly<Record<string, Alert>> = {
  JobFailed: {
    expr: "max by (namespace, cronjob) (croft_job_failed) > 0",
    for: "1m",
    summary: "The last run of the job {{ $labels.namespace }}/{{ $labels.cronjob }} has failed",
    description:
      "`npx croft kubectl -- -n {{ $labels.namespace }} logs -l app.kubernetes.io/name={{ $labels.cronjob }}` shows its last log lines.",
  },
  JobMissed: {
    expr: `time() - max by (namespace, cronjob) (croft_job_due_seconds) > ${graceSeconds}`,
    // After a power cut, the cluster needs a moment to make up for the run.
    for: "5m",
    summary:
      "The job {{ $labels.namespace }}/{{ $labels.cronjob }} is {{ humanizeDuration $value }} late",
    description: "`npx croft status` says why.",
  },
};

const heartbeatAlerts: Readonly<Record<string, Alert>> = {
  [heartbeatAlert]: {
    expr: "vector(1)",
    for: "0s",
    summary: "Monitoring works",
    description: "This alert always fires, so that the heartbeat's receiver notices when it stops.",
  },
};

const metricsAlerts: Readonly<Record<string, Alert>> = {
  MetricsDown: {
    // Not by pod: a replaced pod would start the time anew.
    expr: 'max by (release, container) (up{job="application"}) == 0',
    for: "15m",
    summary:
      "Prometheus cannot scrape {{ $labels.container }} of the release {{ $labels.release }}",
    description: "Prometheus's page /targets shows the error. Check the container's `metrics`.",
  },
};

/**
 * Prometheus's file with Croft's rules. Those of a feature are left out on sites without it, which
 * thus see no change.
 */
export function renderAlerts(site: Site): string {
  const hasData = site.releases.some(claimsVolumes) || (site.backups?.releases ?? []).length > 0;
  return renderRules("home", {
    ...alerts,
    ...(site.kubernetes && clusterAlerts),
    ...(site.kubernetes && site.storage && failoverAlerts),
    ...(scheduledJobs(site.releases).length > 0 && jobAlerts),
    ...(site.monitoring?.heartbeat && heartbeatAlerts),
    ...(scrapedContainers(site).length > 0 && metricsAlerts),
    ...(site.ups && upsAlerts),
    ...backupAlerts(
      site,
      planBackups(site).map(({ host }) => host.name),
    ),
    ...(site.backups?.copyTo && copyAlerts),
    ...(hasData && lifecycleAlerts),
    ...(hasVolumes(site) && volumeAlerts),
  });
}

/** A rule file with one group. */
export function renderRules(group: string, all: Readonly<Record<string, Alert>>): string {
  const rules = Object.entries(all).map(([alert, { expr, for: duration, ...annotations }]) => ({
    alert,
    expr,
    for: duration,
    annotations,
  }));
  return stringify({ groups: [{ name: group, rules }] }, { lineWidth: 0 });
}
