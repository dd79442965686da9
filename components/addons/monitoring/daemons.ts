import type { Host, Site } from "#inventory/site";
import { shellFile } from "#provider/shell-file";
import { bracketed } from "#provider/text";
import { sharedFilesOf } from "../../data/shared-files";
import { renderAlerts } from "./alerts";
import type { Receivers } from "./alerts-schema";
import { cephManagers, planJobs, planProbes } from "./plan";
import { inMesh, localPorts, ports } from "../../common/metrics-ports";
import { withPodsExporter } from "./pods";
import { ntfyUrl, proxiedReceivers, renderAlertmanager, secretsFolder } from "./receivers";
import { renderProbes, renderPrometheus } from "./render";
import { scrapedContainers, targetDiscovery } from "./targets";
import { smartPlugExporter } from "./smart-plugs";

/** A monitoring daemon on one host. */
export interface Daemon {
  /** Name of its unit, and of the Debian package that provides it unless there is a `unitText`. */
  readonly name: string;
  readonly unitText?: string;
  /** Added to a packaged unit, by file name. @default {} */
  readonly dropIns?: Readonly<Record<string, string>>;
  /** What it reads when it starts, by path. */
  readonly files: Readonly<Record<string, string>>;
}

/**
 * Files of our own: unattended upgrades may skip a package if somebody has changed the
 * configuration that it ships.
 */
export const configuration = {
  prometheus: "/etc/prometheus/croft/prometheus.yml",
  alerts: "/etc/prometheus/croft/alerts.yml",
  rules: "/etc/prometheus/croft/rules.yml",
  alertmanager: "/etc/prometheus/croft/alertmanager.yml",
  probes: "/etc/prometheus/croft/probes.yml",
};

/**
 * What runs on a host for monitoring. All of it listens only on the mesh address or the loopback
 * interface.
 */
export function daemonsOf(site: Site, host: Host): readonly Daemon[] {
  const { monitoring } = site;
  if (monitoring === undefined) return [];
  const relays = [
    ...(host.roles.includes("control-plane") ? [relay(host, "etcd", ports.etcd)] : []),
    ...(cephManagers(site).includes(host) ? [relay(host, "Ceph", ports.ceph)] : []),
  ];
  // The server of a shared directory would count its disk a second time there.
  const duplicates = sharedFilesOf(site)
    .filter(
      ({ hosts, origin, mountPoint }) =>
        origin?.host.name === host.name &&
        hosts.includes(origin.host) &&
        origin.directory !== mountPoint,
    )
    .map(({ mountPoint }) => `|^${mountPoint}$`)
    .join("");
  const exporter = packaged("prometheus-node-exporter", [
    `--web.listen-address=${inMesh(host, ports.exporter)}`,
    // Containers and pods come and go, and say nothing about the host's own disks and network.
    `--collector.filesystem.mount-points-exclude=^/(dev|proc|run|sys|var/lib/(containerd|containers|kubelet))/.+${duplicates}`,
    "--collector.netclass.ignored-devices=^veth.+",
    "--collector.netdev.device-exclude=^veth.+",
    // It would expose five series for each unit of the host.
    "--no-collector.systemd",
  ]);
  if (!host.roles.includes("monitoring")) return [exporter, ...relays];
  const prometheus = withPodsExporter(
    site,
    host,
    packaged(
      "prometheus",
      [
        `--config.file=${configuration.prometheus}`,
        `--storage.tsdb.retention.time=${monitoring.keep}`,
        `--web.listen-address=${inMesh(host, ports.prometheus)}`,
      ],
      {
        [configuration.prometheus]: renderPrometheus(
          planJobs(site),
          planProbes(site),
          host,
          [configuration.alerts, ...(monitoring.rules ? [configuration.rules] : [])],
          scrapedContainers(site).length > 0,
        ),
        [configuration.alerts]: renderAlerts(site),
      },
    ),
  );
  return [
    exporter,
    ...relays,
    ...smartPlugExporter(site, host),
    ...alertProxy(monitoring),
    ...targetDiscovery(site, prometheus.files),
    prometheus,
    packaged(
      "prometheus-blackbox-exporter",
      [
        `--config.file=${configuration.probes}`,
        `--web.listen-address=${inMesh(host, ports.probe)}`,
      ],
      { [configuration.probes]: renderProbes() },
    ),
    packaged(
      "prometheus-alertmanager",
      [
        `--config.file=${configuration.alertmanager}`,
        `--web.listen-address=${inMesh(host, ports.alertmanager)}`,
        // There is no other Alertmanager to share silences with.
        "--cluster.listen-address=",
      ],
      { [configuration.alertmanager]: renderAlertmanager(monitoring) },
    ),
  ];
}

/** @param options none has a space or a quote */
function packaged(name: string, options: readonly string[], files = {}): Daemon {
  const defaults = `/etc/default/${name}`;
  return { name, files: { [defaults]: `ARGS="${options.join(" ")}"\n`, ...files } };
}

const script = "/usr/local/lib/croft/alert-proxy.py";
const topicFile = "/etc/prometheus/croft/ntfy-url";

const renderUnit = (args: readonly string[]) => `[Unit]
Description=Forwards Alertmanager's notifications

[Service]
User=prometheus
NoNewPrivileges=yes
ExecStart=/usr/bin/python3 ${script} ${args.join(" ")}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;

/**
 * Writes the messages for ntfy, and keeps secret URLs from Alertmanager. Debian 12's Alertmanager
 * 0.25 cannot read them from a file, shows a webhook's URL to everybody who asks its API, and
 * writes URLs with their tokens into the journal when a request fails.
 */
function alertProxy(receivers: Receivers): Daemon[] {
  if (proxiedReceivers(receivers).length === 0) return [];
  const topic = ntfyUrl(receivers);
  const files = {
    [script]: shellFile(__dirname, "alert-proxy.py"),
    ...(topic && { [topicFile]: topic }),
  };
  const unitText = renderUnit([
    String(localPorts.alertProxy),
    secretsFolder,
    ...(topic ? [topicFile] : []),
  ]);
  return [{ name: "croft-alert-proxy", unitText, files }];
}

/**
 * A unit that forwards connections from the mesh to a daemon that exposes its metrics only on
 * localhost. Its host needs socat.
 * @param whose "etcd"
 */
function relay({ meshAddress }: Host, whose: string, port: number): Daemon {
  const family = meshAddress.includes(":") ? 6 : 4;
  const unitText = `[Unit]
Description=${whose}'s metrics for Prometheus

[Service]
DynamicUser=yes
ExecStart=/usr/bin/socat TCP${family}-LISTEN:${port},bind=${bracketed(meshAddress)},reuseaddr,fork TCP4:127.0.0.1:${port}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;
  return { name: `croft-${whose.toLowerCase()}-metrics`, unitText, files: {} };
}
