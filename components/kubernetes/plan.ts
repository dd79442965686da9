import { apiPort } from "../../inventory/api-port";
import {
  controlPlaneTaint,
  type Host,
  isNode,
  type Role,
  type Site,
  withRole,
} from "../../inventory/site";
import { planForwarding } from "../addons/dns/servers";
import { interfaceOf, meshMtu } from "../mesh/plan";
import { dataStopSeconds, longestStopSeconds } from "./live/pods/stopping";
import { renderCorefile } from "./corefile";
import type { Flags } from "./hardening";
import { reservedMemoryMiB } from "./reserved-memory";
import { apiBalancers, apiName } from "../common/api-endpoint";
import { isToleratedByKubeadm } from "./live/addons/dns";

/** One host of the cluster. */
export interface NodePlan {
  readonly name: string;
  /** Mesh address, which identifies the node inside the cluster. */
  readonly address: string;
  /** Labels of the node, including those of its roles. */
  readonly labels: Readonly<Record<string, string>>;
  /** "key=value:Effect" or "key:Effect", sorted. */
  readonly taints: readonly string[];
  /** Memory that pods may not use. */
  readonly reservedMiB: number;
}

export interface ClusterPlan {
  readonly name: string;
  /** "v1.36.2" */
  readonly version: string;
  /** "api.lab.internal:6443" */
  readonly endpoint: string;
  readonly podNetwork: string;
  readonly serviceNetwork: string;
  /** CoreDNS's configuration; "" for kubeadm's own. */
  readonly corefile: string;
  readonly hardened: boolean;
  /** The owner's options. */
  readonly apiServerArgs: Flags;
  readonly kubeletConfig: Readonly<Record<string, unknown>>;
  /**
   * How many nodes get a replica of CoreDNS each, and the keys of the taints that it tolerates for
   * that.
   */
  readonly dnsHosts: number;
  readonly dnsTolerations: readonly string[];
  /**
   * Names and addresses in the API's certificate besides those of the control plane it belongs to,
   * sorted.
   */
  readonly certificateNames: readonly string[];
  /** Interface that carries the pods' traffic between nodes. */
  readonly interfaceName: string;
  /** MTU of that interface in bytes. The pods' is 50 less, which is VXLAN's overhead. */
  readonly mtu: number;
  /** In name order, in which they join. */
  readonly controlPlanes: readonly NodePlan[];
  /** Nodes that are not control planes, in name order. */
  readonly workers: readonly NodePlan[];
}

/** The cluster's nodes, in name order. */
export function clusterHosts(site: Site): readonly Host[] {
  return site.hosts.filter(isNode);
}

/** @returns undefined for a site without a cluster */
export function planCluster(site: Site): ClusterPlan | undefined {
  const { kubernetes } = site;
  if (kubernetes === undefined) return undefined;
  const controlPlanes = withRole(site, "control-plane").map(planNode);
  const workers = withRole(site, "worker")
    .filter((host) => !host.roles.includes("control-plane"))
    .map(planNode);
  const forwarding = planForwarding(site);
  return {
    name: site.name,
    version: kubernetes.version,
    endpoint: `${apiName(site)}:${apiPort}`,
    podNetwork: kubernetes.podNetwork,
    serviceNetwork: kubernetes.serviceNetwork,
    corefile: kubernetes.corefile || (forwarding ? renderCorefile(forwarding) : ""),
    hardened: kubernetes.hardened ?? false,
    apiServerArgs: kubernetes.apiServerArgs ?? {},
    kubeletConfig: kubernetes.kubeletConfig ?? {},
    ...planDns(clusterHosts(site)),
    certificateNames: planCertificateNames(site),
    interfaceName: interfaceOf(site.mesh.carriers[0]!),
    mtu: meshMtu(site.mesh.linkMtu),
    controlPlanes,
    workers,
  };
}

/** A replica for a node that is off would stay pending. */
function planDns(nodes: readonly Host[]): Pick<ClusterPlan, "dnsHosts" | "dnsTolerations"> {
  const keys = nodes.flatMap(({ taints }) => taints.map((taint) => taint.split(/[=:]/)[0]!));
  return {
    dnsHosts: Math.max(1, nodes.filter(({ state }) => state === "present").length),
    dnsTolerations: [...new Set(keys)].filter((key) => !isToleratedByKubeadm(key)).sort(),
  };
}

/**
 * Roles that a node shows as a label. kubeadm sets the control plane's once and does not check it
 * again.
 */
const ofNodes: ReadonlySet<Role> = new Set(["control-plane", "worker", "storage"]);

function planNode(host: Host): NodePlan {
  const roles = host.roles.filter((role) => ofNodes.has(role));
  const labels = roles.map((role) => [`node-role.kubernetes.io/${role}`, ""] as const);
  // A control plane that is also a worker runs ordinary pods. With the taint, a site of three such
  // hosts could run none.
  const dedicated = host.roles.includes("control-plane") && !host.roles.includes("worker");
  // A node can have only one taint per key and effect, and the inventory may already declare this
  // one.
  const written = host.taints.some((taint) => controlPlaneTaint.test(taint));
  const added = dedicated && !written ? ["node-role.kubernetes.io/control-plane:NoSchedule"] : [];
  return {
    name: host.name,
    address: host.meshAddress,
    labels: { ...Object.fromEntries(labels), ...host.labels },
    taints: [...host.taints, ...added].sort(),
    reservedMiB: reservedMemoryMiB(host),
  };
}

/**
 * kubeadm adds each control plane's own name and mesh address by itself. Behind a balancer, the
 * addresses of the other control planes are left out, so that adding one does not change the
 * certificates of the rest.
 */
function planCertificateNames(site: Site): string[] {
  const balancers = apiBalancers(site);
  const apiAddresses =
    balancers.length > 0
      ? balancers.flatMap((host) => [host.address, host.meshAddress])
      : withRole(site, "control-plane").map((host) => host.address);
  return [...new Set([apiName(site), ...apiAddresses])].sort();
}

/**
 * How long a node that shuts down waits for its pods: the longest stop timeout of the site's
 * containers and charts.
 */
export function siteStopSeconds({ releases }: Site): number {
  const containers = releases.flatMap(({ programs = [] }) => programs);
  const charts = releases.flatMap(({ rendering }) => rendering?.facts ?? []);
  const longest = Math.max(...[...containers, ...charts].map(({ stopSeconds }) => stopSeconds));
  return Math.min(Math.max(dataStopSeconds, longest), longestStopSeconds);
}
