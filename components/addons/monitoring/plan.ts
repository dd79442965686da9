import { apiPort } from "#inventory/api-port";
import { type Host, isNode, type Power, type Site, webEntryHosts, withRole } from "#inventory/site";
import { bracketed } from "#provider/text";
import { inMesh, ports } from "../../common/metrics-ports";
import type { Secrets } from "../../common/secrets";
import { exposedPorts, entryHostsOf } from "../ports/exposed-ports";
import type { ComponentFault } from "../../common/refuse";
import { planStorage } from "../../storage/plan";
import { probePathOf, runningRoutes } from "../web/plan";
import { receiverSettings } from "./alerts-schema";
import { secretKindOf, secretReceivers } from "./receivers";

/** A scrape job: targets of one kind, which Prometheus scrapes in the same way. */
export interface Job {
  readonly name:
    | "host"
    | "balancer"
    | "etcd"
    | "api"
    | "kubelet"
    | "pods"
    | "ceph"
    | "power"
    | "prometheus"
    | "alertmanager";
  /** "10.66.0.10:9100" by host name, in name order. */
  readonly targets: Readonly<Record<string, string>>;
}

/** Whether it is a smart plug with power metering. */
export function isMeter(
  power: Power | undefined,
): power is Extract<Power, { kind: "shelly" | "tasmota" | "json" }> {
  return power !== undefined && ["shelly", "tasmota", "json"].includes(power.kind);
}

/**
 * Hosts with a Ceph manager. The active one exposes the metrics of the entire cluster, and the
 * standby exposes none.
 */
export function cephManagers(site: Site): readonly Host[] {
  const managers = planStorage(site)?.services.find(({ service }) => service === "mgr");
  return site.hosts.filter(({ name }) => managers?.hosts.includes(name));
}

/** All scrape jobs of a site. */
export function planJobs(site: Site): readonly Job[] {
  const job = (name: Job["name"], hosts: readonly Host[], port: number): Job => ({
    name,
    targets: Object.fromEntries(hosts.map((host) => [host.name, inMesh(host, port)])),
  });
  const monitoringHosts = withRole(site, "monitoring");
  const neighbours = (site.neighbours ?? []).flatMap(({ name, address, exporter }) =>
    exporter === undefined ? [] : [[name, `${bracketed(address)}:${exporter}`] as const],
  );
  const { name, targets } = job("host", site.hosts, ports.exporter);
  return [
    { name, targets: { ...targets, ...Object.fromEntries(neighbours) } },
    job("balancer", withRole(site, "load-balancer"), ports.balancer),
    job("etcd", withRole(site, "control-plane"), ports.etcd),
    job("api", withRole(site, "control-plane"), apiPort),
    job("kubelet", site.hosts.filter(isNode), ports.kubelet),
    job("pods", site.kubernetes ? monitoringHosts : [], ports.pods),
    job("ceph", cephManagers(site), ports.ceph),
    job(
      "power",
      site.hosts.some(({ power }) => isMeter(power)) ? monitoringHosts : [],
      ports.power,
    ),
    job("prometheus", monitoringHosts, ports.prometheus),
    job("alertmanager", monitoringHosts, ports.alertmanager),
  ].filter(({ targets }) => Object.keys(targets).length > 0);
}

/** An endpoint whose response and certificate are probed by Debian's blackbox exporter. */
export interface Probe {
  /** What an alert calls it: the name of a host, a web app or a release. */
  readonly instance: string;
  /** The host that proxies the request. @default absent: none does */
  readonly through?: string;
  /** Parameters of the exporter's request, by name. */
  readonly parameters: Readonly<Record<string, string>>;
}

/** The API servers, the web apps with a hostname, and the one on port 80. */
export function planProbes(site: Site): readonly Probe[] {
  const servers = withRole(site, "control-plane").map((host) => ({
    instance: host.name,
    parameters: { module: "tls", target: inMesh(host, apiPort) },
  }));
  const proxies = webEntryHosts(site);
  const apps = runningRoutes(site).flatMap((route) =>
    httpProbes(`${route.host}${route.path ?? ""}`, proxies, (proxy) => ({
      target: `https://${inMesh(proxy, 443)}${probePathOf(route)}`,
      hostname: route.host,
    })),
  );
  const plain = site.releases
    .flatMap((release) => exposedPorts(release.name, release))
    .filter(({ port }) => port === 80)
    .flatMap((exposed) =>
      httpProbes(exposed.release, entryHostsOf(site.hosts, exposed), (proxy) => ({
        target: `http://${inMesh(proxy, 80)}/`,
      })),
    );
  return [...servers, ...apps, ...plain];
}

/**
 * Probes through two hosts, so that one host being down does not look like an outage of all web
 * apps.
 */
function httpProbes(
  instance: string,
  proxies: readonly Host[],
  request: (proxy: Host) => Probe["parameters"],
): Probe[] {
  return proxies.slice(0, 2).map((proxy) => ({
    instance,
    through: proxy.name,
    parameters: { module: "page", ...request(proxy) },
  }));
}

/** The name of the stack secret with the password of Grafana's user "admin". */
export const grafanaPasswordSetting = "grafanaPassword";

export function grafanaFaults({ monitoring }: Site, secrets: Secrets): ComponentFault[] {
  if (!monitoring?.grafana || secrets.get(grafanaPasswordSetting)) return [];
  const reason =
    'there is no password for its user "admin"; run `npx croft secret set grafanaPassword`';
  return [{ path: "monitoring.grafana", reason }];
}

/** One for each receiver whose secret the stack lacks. */
export function receiverFaults({ monitoring }: Site, secrets: Secrets): ComponentFault[] {
  return secretReceivers(monitoring ?? {})
    .filter((name) => !secrets.get(receiverSettings[name]))
    .map((name) => ({
      path: `monitoring.alerts.${name}`,
      reason: `has no ${secretKindOf(name)} in the stack's configuration; run "npx croft secret set ${receiverSettings[name]}"`,
    }));
}
