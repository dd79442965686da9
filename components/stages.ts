/**
 * The components of a site, from the bottom up. Each stage returns what it was given, and what
 * later ones need of its own.
 */
import type { Provider } from "@pulumi/kubernetes/provider";
import type * as pulumi from "@pulumi/pulumi";
import type { ArtifactSources } from "../artifacts/resolve";
import type { Site } from "../inventory/site";
import { Builds } from "./addons/builds/builds";
import { NameServers } from "./addons/dns/name-servers";
import { LogCollection } from "./addons/logs/log-collection";
import { MetricsServer } from "./addons/metrics-server/metrics-server";
import { Monitoring } from "./addons/monitoring/monitoring";
import { NetworkPolicies } from "./addons/network-policies/network-policies";
import { Ports } from "./addons/ports/ports";
import { ServiceAddresses } from "./addons/service-addresses/service-addresses";
import { UpsShutdown } from "./addons/ups/ups-shutdown";
import { DnsChallenge } from "./addons/web/dns-challenge";
import { Web } from "./addons/web/web";
import type { ComponentFault } from "./common/refuse";
import type { Secrets } from "./common/secrets";
import { Backups } from "./data/backups/backups";
import { NfsShare } from "./data/nfs/nfs-share";
import { hasVolumes } from "./data/volumes/plan";
import { recordsSizes } from "./data/volumes/sizes/plan";
import { VolumeSizes } from "./data/volumes/sizes/volume-sizes";
import { Volumes } from "./data/volumes/volumes";
import { ManagedHost } from "./host/managed-host";
import { KubernetesCluster } from "./kubernetes/kubernetes-cluster";
import { LoadBalancer } from "./loadbalancer/load-balancer";
import { proxyHosts, webAppUrl } from "./loadbalancer/plan";
import { VirtualIp } from "./loadbalancer/virtual-ip";
import { DynamicDnsClient } from "./mesh/dynamic-dns";
import { Mesh } from "./mesh/mesh";
import type { DatacentreOutputs } from "./outputs";
import type { ChartFiles } from "./releases/charts/files";
import { Releases } from "./releases/releases";
import { Scripts } from "./scripts/scripts";
import { planExposure } from "./site/exposure";
import { CephStorage } from "./storage/ceph-storage";
import { objectsUrl } from "./storage/objects";

/** What a site installs: the downloads of its hosts, and its charts. */
export interface SiteArtifacts extends ArtifactSources {
  readonly charts: ChartFiles;
  /** What is wrong with the project's files: its charts, its build contexts and the stack's own. */
  readonly faults: readonly ComponentFault[];
}

interface Declared {
  readonly site: Site;
  readonly artifacts: SiteArtifacts;
  readonly secrets: Secrets;
  readonly within: { readonly parent: pulumi.Resource };
}

type Network = ReturnType<typeof createNetwork>;
type Cluster = ReturnType<typeof createCluster>;
/** The provider is undefined on a site without objects. */
type Reachable = Cluster & { readonly provider: Provider | undefined };
type Platform = ReturnType<typeof createPlatform>;
type Applications = ReturnType<typeof createApplications>;

/** The hosts, the mesh, the load balancers and DNS. */
export function createNetwork(declared: Declared) {
  const { site, artifacts, secrets, within } = declared;
  const hosts: Record<string, ManagedHost> = {};
  for (const host of site.hosts)
    hosts[host.name] = new ManagedHost(host.name, { site, host, secrets }, within);

  const mesh = new Mesh("mesh", { site, hosts }, within);
  if (site.mesh.endpoint?.dynamicDns)
    new DynamicDnsClient("dynamic-dns", { site, hosts, secrets }, within);

  const balancers: LoadBalancer[] = [];
  for (const { name: host } of proxyHosts(site)) {
    const after = balancers.at(-1);
    const args = { site, host: hosts[host]!, mesh, ...(after === undefined ? {} : { after }) };
    balancers.push(new LoadBalancer(`balancer-${host}`, args, within));
  }

  if (site.kubernetes?.address !== undefined) new VirtualIp("address", { site, hosts }, within);

  const challenge =
    site.web?.acme?.dns && new DnsChallenge("web", { site, hosts, artifacts, secrets }, within);
  const certified = challenge?.ready ?? [];

  const dns = site.dns && new NameServers("dns", { site, hosts, mesh, certified }, within);
  const nameServers = [...certified, ...(dns?.ready ?? [])];

  return { ...declared, hosts, mesh, balancers, challenge, dns, nameServers };
}

/** Kubernetes, and the shared filesystems. */
export function createCluster(network: Network) {
  const { site, artifacts, within, hosts, mesh, balancers, nameServers } = network;
  const kubernetes =
    site.kubernetes &&
    new KubernetesCluster(
      "kubernetes",
      { site, hosts, mesh, balancers, artifacts, nameServers },
      within,
    );

  const nodes = kubernetes?.ready ?? [];
  const storage =
    site.storage && new CephStorage("storage", { site, hosts, mesh, artifacts, nodes }, within);

  const nfs = site.nfs && new NfsShare("nfs", { site, hosts, mesh }, within);

  const files = [...(storage?.ready ?? []), ...(nfs?.ready ?? [])];
  return { ...network, kubernetes, nodes, storage, files };
}

/** What releases need: volumes, addresses, backups, network policies and the ingress. */
function createPlatform(cluster: Reachable) {
  const { site, artifacts, secrets, within, hosts, mesh, challenge } = cluster;
  const { kubernetes, provider, storage, files } = cluster;
  let volumes: Volumes | undefined;
  if (kubernetes && provider && hasVolumes(site)) {
    const prerequisites = [...kubernetes.ready, ...files];
    const args = { site, artifacts, provider, prerequisites };
    volumes = new Volumes("volumes", args, within);
  }

  const measuring = Object.values(hosts).filter(({ host }) => recordsSizes(site, host));
  if (measuring.length > 0) new VolumeSizes("volume-sizes", { hosts: measuring }, within);

  const addresses =
    kubernetes &&
    site.kubernetes?.serviceAddresses &&
    new ServiceAddresses("addresses", { site, hosts, kubernetes, artifacts }, within);

  // Before the releases, since an upgrade begins with a backup.
  const backups =
    site.backups &&
    new Backups(
      "backups",
      { site, hosts, mesh, secrets, sharedFiles: files, ...(storage && { storage }) },
      within,
    );

  const policies =
    kubernetes &&
    site.kubernetes?.networkPolicies &&
    new NetworkPolicies("policies", { site, hosts, kubernetes, artifacts }, within);

  const web =
    provider && site.web
      ? new Web("web", { site, hosts, artifacts, provider, secrets, challenge }, within)
      : undefined;

  return { ...cluster, volumes, addresses, backups, policies, web };
}

/** The releases with their builds and ports; undefined on a site without any. */
function createReleases(platform: Platform): Releases | undefined {
  const { site, artifacts, secrets, within, hosts, mesh, kubernetes, provider, nodes } = platform;
  const { storage, files, volumes, addresses, backups, policies, web } = platform;
  if (!kubernetes || !provider || site.releases.length === 0) return undefined;
  const { superKubeconfig: kubeconfig, otherServers, serverName, ready } = kubernetes;
  const { name: clusterName } = site;
  const prerequisites = [
    ...ready,
    ...files,
    ...(storage ? [storage.remounted] : []),
    ...(volumes?.ready ?? []),
    ...(addresses?.ready ?? []),
    ...(policies?.ready ?? []),
  ];
  const api = { provider, clusterName, kubeconfig, otherServers, serverName };
  const builds = Builds.isNeeded(site)
    ? new Builds("builds", { site, hosts, mesh, artifacts, nodes }, within)
    : undefined;
  const before = {
    prerequisites,
    built: builds?.images,
    backups: backups?.ofReleases,
    caBundles: web?.caBundles,
  };
  const { charts } = artifacts;
  const args = { ...api, ...before, site, artifacts, charts, secrets };
  const releases = new Releases("releases", args, within);
  builds?.removeOldAfter(releases.checks);
  if (Ports.isNeeded(site))
    new Ports("ports", { site, hosts, charts, releases: releases.helmReleases }, within);
  return releases;
}

export function createApplications(cluster: Reachable) {
  const platform = createPlatform(cluster);
  const releases = createReleases(platform);
  platform.web?.addRoutes(releases?.helmReleases ?? new Map(), releases?.ready ?? new Map());
  return { ...platform, releases };
}

/** Metrics, alerts, logs, the owner's scripts and the UPS. */
export function createOperations(applications: Applications) {
  const { site, artifacts, secrets, within, hosts, mesh } = applications;
  const { kubernetes, provider, files, releases } = applications;
  if (kubernetes && site.kubernetes?.metricsServer)
    new MetricsServer("usage", { site, hosts, kubernetes, artifacts }, within);

  const monitoring =
    site.monitoring &&
    new Monitoring(
      "monitoring",
      {
        site,
        hosts,
        mesh,
        ...(kubernetes && { kubernetes }),
        secrets,
        ...(provider &&
          releases && { applications: { provider, releases: releases.helmReleases } }),
      },
      within,
    );

  if (site.monitoring?.logs !== undefined)
    new LogCollection("logs", { site, hosts, mesh, kubernetes, artifacts }, within);

  if (site.scripts !== undefined)
    new Scripts("scripts", { site, hosts, prerequisites: [mesh, ...files] }, within);

  if (site.ups !== undefined) new UpsShutdown("ups", { site, hosts, mesh, secrets }, within);

  return { ...applications, monitoring };
}

export function outputsOf(all: ReturnType<typeof createOperations>): DatacentreOutputs {
  const { site, mesh, dns, kubernetes, storage, web, monitoring } = all;
  const roamingCeph = storage?.roaming ?? {};
  const objects = objectsUrl(site);
  const page = webAppUrl(site);
  const exposure = planExposure(site);
  return {
    roaming: mesh.roaming,
    ...(Object.keys(mesh.roamingTinc).length === 0 ? {} : { roamingTinc: mesh.roamingTinc }),
    ...(Object.keys(roamingCeph).length === 0 ? {} : { roamingCeph }),
    ...(dns && Object.keys(dns.roaming).length > 0 && { roamingDns: dns.roaming }),
    ...(Object.keys(exposure).length > 0 && { exposure }),
    ...(dns && { dns: dns.addresses }),
    ...(objects === undefined ? {} : { objects }),
    ...(storage?.objects && { objectUsers: storage.objects.users }),
    ...(kubernetes === undefined ? {} : { kubeconfig: kubernetes.kubeconfig }),
    ...(page === undefined ? {} : { page }),
    ...(web === undefined ? {} : { pages: web.pages }),
    ...(web?.authority === undefined ? {} : { webAuthority: web.authority }),
    ...(monitoring === undefined ? {} : { prometheus: monitoring.url }),
    ...(monitoring?.grafana === undefined ? {} : { grafana: monitoring.grafana }),
  };
}
