import type { Provider } from "@pulumi/kubernetes/provider";
import * as pulumi from "@pulumi/pulumi";
import type { ArtifactSources } from "../artifacts/resolve";
import type { Site } from "../inventory/site";
import { Backups } from "./data/backups/backups";
import { Builds } from "./addons/builds/builds";
import { NameServers } from "./addons/dns/name-servers";
import { EffectWarnings } from "./site/effect-warnings";
import { planExposure } from "./site/exposure";
import { ManagedHost } from "./host/managed-host";
import { ManagedPaths } from "./host/managed-paths";
import { apiProvider } from "./kubernetes/api-provider";
import { KubernetesCluster } from "./kubernetes/kubernetes-cluster";
import { LoadBalancer } from "./loadbalancer/load-balancer";
import { proxyHosts, webAppUrl } from "./loadbalancer/plan";
import { VirtualIp } from "./loadbalancer/virtual-ip";
import { LogCollection } from "./addons/logs/log-collection";
import { DynamicDnsClient } from "./mesh/dynamic-dns";
import { Mesh } from "./mesh/mesh";
import { MetricsServer } from "./addons/metrics-server/metrics-server";
import { Monitoring } from "./addons/monitoring/monitoring";
import { connectorFaults } from "./addons/network-policies/connector";
import { NetworkPolicies } from "./addons/network-policies/network-policies";
import { NfsShare } from "./data/nfs/nfs-share";
import type { DatacentreOutputs } from "./outputs";
import { AppliedRecord } from "./site/partial-runs/applied-record";
import { loginFaults } from "./addons/ports/logins";
import { Ports } from "./addons/ports/ports";
import { withPinnedPlugin } from "./common/plugin-versions";
import { type ComponentFault, refuse } from "./common/refuse";
import type { ChartFiles } from "./releases/charts/files";
import { renderingFaults } from "./releases/charts/validate";
import { Releases } from "./releases/releases";
import { Scripts } from "./scripts/scripts";
import type { Secrets } from "./common/secrets";
import { ServiceAddresses } from "./addons/service-addresses/service-addresses";
import { CephStorage } from "./storage/ceph-storage";
import { objectsUrl } from "./storage/objects";
import { UpsShutdown } from "./addons/ups/ups-shutdown";
import { lockFaults } from "./site/validate-lock";
import { secretFaults } from "./site/validate-secrets";
import { hasVolumes } from "./data/volumes/plan";
import { recordsSizes } from "./data/volumes/sizes/plan";
import { VolumeSizes } from "./data/volumes/sizes/volume-sizes";
import { Volumes } from "./data/volumes/volumes";
import { DnsChallenge } from "./addons/web/dns-challenge";
import { IngressPrivacy } from "./addons/web/foreign/privacy";
import { Web } from "./addons/web/web";

/** What a site installs: the downloads of its hosts, and its charts. */
export interface SiteArtifacts extends ArtifactSources {
  readonly charts: ChartFiles;
  /** What is wrong with the project's files: its charts, its build contexts and the stack's own. */
  readonly faults: readonly ComponentFault[];
}

export interface DatacentreArgs {
  /** With its charts rendered, and with the tags of the images that it builds. */
  readonly site: Site;
  readonly artifacts: SiteArtifacts;
  readonly secrets: Secrets;
  /** The names of those that come from the program. The state has them for the commands. @default none */
  readonly programSecrets?: readonly string[];
}

/**
 * A whole site, from the bottom up. docs/architecture.md describes the layers.
 *
 * Creates: a ManagedHost per host; the Mesh; the DynamicDnsClient; a LoadBalancer per balancer; the VirtualIp; the DnsChallenge; the NameServers; the
 * KubernetesCluster; the CephStorage; the NfsShare; the IngressPrivacy; the cluster's provider; the Volumes; the Addresses; the
 * NetworkPolicies; the Builds; the Releases; the Ports; the Web; the MetricsServer; the Monitoring; the
 * LogCollection; the Backups; the Scripts; the UpsShutdown; with a cluster, the AppliedSite.
 */
export class Datacentre extends pulumi.ComponentResource {
  static readonly type = "croft:index:Datacentre";
  /** What `pulumi stack output` shows. */
  readonly outputs: DatacentreOutputs;
  /** By name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  /** What has succeeded once the pods of a release are ready, by its name. */
  readonly releases: ReadonlyMap<string, pulumi.Resource>;
  readonly managed: ManagedPaths;
  private readonly site: Site;
  /** What must exist before any object is written to the cluster. */
  private readonly admission: readonly pulumi.Resource[];
  private readonly cluster: KubernetesCluster | undefined;
  private provider: Provider | undefined;

  constructor(name: string, args: DatacentreArgs, opts?: pulumi.ComponentResourceOptions) {
    const { artifacts, secrets } = args;
    // Moving a release into an included file changes the inventory's order, and must not change a resource.
    const byName = args.site.releases.toSorted((first, second) =>
      first.name < second.name ? -1 : 1,
    );
    const site = { ...args.site, releases: byName };
    // Validate all layers before the first resource is created: a run that fails halfway has already changed hosts.
    refuse(`${Datacentre.type} "${name}"`, [
      ...lockFaults(site, artifacts),
      ...artifacts.faults,
      ...renderingFaults(site, artifacts),
      ...secretFaults(site, secrets),
      ...connectorFaults(site),
      ...loginFaults(site),
    ]);
    const record = new AppliedRecord(site);
    const effects = new EffectWarnings(site);
    const managed = new ManagedPaths();
    super(
      Datacentre.type,
      name,
      {},
      pulumi.mergeOptions(opts, {
        transformations: [record.collect, effects.watch, managed.collect, withPinnedPlugin],
      }),
    );
    this.managed = managed;
    const within = { parent: this };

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

    this.site = site;
    this.cluster = kubernetes;
    const privacy =
      kubernetes && site.web && new IngressPrivacy("web.privacy", { site, kubernetes }, within);
    this.admission = privacy?.ready ?? [];
    const hasObjects = (site.volumes ?? site.releases[0] ?? site.web) !== undefined;
    const provider = hasObjects && this.kubernetesProvider();

    const files = [...(storage?.ready ?? []), ...(nfs?.ready ?? [])];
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

    let releases: Releases | undefined;
    if (kubernetes && provider && site.releases.length > 0) {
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
      releases = new Releases("releases", args, within);
      builds?.removeOldAfter(releases.checks);
      if (Ports.isNeeded(site))
        new Ports("ports", { site, hosts, charts, releases: releases.helmReleases }, within);
    }

    web?.addRoutes(releases?.helmReleases ?? new Map(), releases?.ready ?? new Map());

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

    if (kubernetes) record.declare(this, provider ? kubernetes.superKubeconfig : undefined);

    this.hosts = hosts;
    this.releases = releases?.ready ?? new Map();

    const roamingCeph = storage?.roaming ?? {};
    const objects = objectsUrl(site);
    const page = webAppUrl(site);
    const exposure = planExposure(site);
    this.outputs = {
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
    const { programSecrets = [] } = args;
    this.registerOutputs({
      ...this.outputs,
      exposure: effects.finish(this, exposure),
      ...(programSecrets.length > 0 && { programSecrets }),
    });
  }

  /** Created at the first call, so that a site without objects has none. Undefined if the site has no cluster. */
  kubernetesProvider(): Provider | undefined {
    return (this.provider ??=
      this.cluster && apiProvider(this.site.name, this.cluster, this, this.admission));
  }
}
