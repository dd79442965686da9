import { apiPort } from "../../inventory/api-port";
import { type Host, isNode, type Power, type Site, withRole } from "../../inventory/site";
import { bracketed } from "../../provider/text";
import { inMesh, ports } from "../metrics-ports";
import { exposedPorts, frontsOf } from "../ports/exposed-ports";
import type { ComponentFault } from "../refuse";
import { planStorage } from "../storage/plan";
import { pageHosts } from "../web/plan";

/** Programs of one kind, which Prometheus reads in the same way. */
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

/** Whether it tells its watts. */
export function isMeter(
  power: Power | undefined,
): power is Extract<Power, { kind: "shelly" | "tasmota" | "json" }> {
  return power !== undefined && ["shelly", "tasmota", "json"].includes(power.kind);
}

/** Hosts with a manager of Ceph. One of them tells the metrics of the whole cluster, and the other none. */
export function cephManagers(site: Site): readonly Host[] {
  const managers = planStorage(site)?.services.find(({ service }) => service === "mgr");
  return site.hosts.filter(({ name }) => managers?.hosts.includes(name));
}

/** Everything that is measured on a site. */
export function planJobs(site: Site): readonly Job[] {
  const job = (name: Job["name"], hosts: readonly Host[], port: number): Job => ({
    name,
    targets: Object.fromEntries(hosts.map((host) => [host.name, inMesh(host, port)])),
  });
  const watchers = withRole(site, "monitoring");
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
    job("pods", site.kubernetes ? watchers : [], ports.pods),
    job("ceph", cephManagers(site), ports.ceph),
    job("power", site.hosts.some(({ power }) => isMeter(power)) ? watchers : [], ports.power),
    job("prometheus", watchers, ports.prometheus),
    job("alertmanager", watchers, ports.alertmanager),
  ].filter(({ targets }) => Object.keys(targets).length > 0);
}

/** A program whose answer and certificate are looked at from outside, through Debian's blackbox exporter. */
export interface Probe {
  /** What an alert calls it: the name of a host, a page or a release. */
  readonly instance: string;
  /** The host that passes the request on. @default absent: none does */
  readonly through?: string;
  /** Parameters of the exporter's request, by name. */
  readonly parameters: Readonly<Record<string, string>>;
}

/** The API servers, the pages with a name, and the one on port 80. */
export function planProbes(site: Site): readonly Probe[] {
  const servers = withRole(site, "control-plane").map((host) => ({
    instance: host.name,
    parameters: { module: "tls", target: inMesh(host, apiPort) },
  }));
  const balancers = withRole(site, "load-balancer");
  const fronts = balancers.length > 0 ? balancers : withRole(site, "worker");
  const pages = pageHosts(site).flatMap((hostname) =>
    pageProbes(hostname, fronts, (front) => ({
      target: `https://${inMesh(front, 443)}/`,
      hostname,
    })),
  );
  const plain = site.releases
    .flatMap((release) => exposedPorts(release.name, release))
    .filter(({ port }) => port === 80)
    .flatMap((exposed) =>
      pageProbes(exposed.release, frontsOf(site.hosts, exposed), (front) => ({
        target: `http://${inMesh(front, 80)}/`,
      })),
    );
  return [...servers, ...pages, ...plain];
}

/** Through two hosts, so that one that is away is not taken for all pages. */
function pageProbes(
  instance: string,
  fronts: readonly Host[],
  request: (front: Host) => Probe["parameters"],
): Probe[] {
  return fronts.slice(0, 2).map((front) => ({
    instance,
    through: front.name,
    parameters: { module: "page", ...request(front) },
  }));
}

/** @param known whether the stack's configuration has a password */
export function grafanaFaults({ monitoring }: Site, known: boolean): ComponentFault[] {
  if (!monitoring?.grafana || known) return [];
  const reason =
    'there is no password for its user "admin"; run `pulumi config set --secret grafanaPassword`';
  return [{ path: "monitoring.grafana", reason }];
}
