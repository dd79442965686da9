import * as pulumi from "@pulumi/pulumi";
import type { ArtifactSources } from "../../artifacts/resolve";
import type { Site } from "../../inventory/site";
import { ControlPlane } from "./kinds/control-plane/resource";
import { EncryptedSecrets } from "./kinds/encrypted-secrets/resource";
import { Addon } from "./kinds/kubernetes-addon/resource";
import { Cluster } from "./kinds/kubernetes-cluster/resource";
import { Worker } from "./kinds/worker/resource";
import type { ManagedHost } from "../host/managed-host";
import type { LoadBalancer } from "../loadbalancer/load-balancer";
import type { Mesh } from "../mesh/mesh";
import { imageReference } from "./artifacts";
import { type Client, ClusterAuthorities } from "./cluster-authorities";
import {
  apiForPeople,
  apiForWorkstation,
  apiName,
  otherApiUrls,
  type WorkstationApi,
} from "../common/api-endpoint";
import { NodeRuntime } from "./node-runtime";
import {
  clusterHosts,
  type ClusterPlan,
  type NodePlan,
  planCluster,
  siteStopSeconds,
} from "./plan";
import { acceptedLosses } from "./live/pods/unkept";
import { renderCni, renderFlannel } from "./render-flannel";
import { renderKubeadm } from "./render-kubeadm";
import { renderKubeconfig } from "./render-kubeconfig";
import { renderKubeletOptions, renderKubeletUnit } from "./render-kubelet";

export interface KubernetesClusterArgs {
  /** A site with a `kubernetes` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  /** The balancers that the API's name resolves to. Empty on a site without balancers. */
  readonly balancers: readonly LoadBalancer[];
  /** Must have passed `clusterArtifactFaults`. */
  readonly artifacts: ArtifactSources;
  /**
   * The site's DNS servers, to which CoreDNS forwards queries, and the certificate for their names.
   * @default absent: none
   */
  readonly nameServers?: readonly pulumi.Resource[];
}

/**
 * A kubeadm cluster on the site's control planes and workers.
 *
 * Creates: the certificate authorities; a NodeRuntime per host; the Cluster, initialised once; the
 * ControlPlanes, one after another; flannel; the Workers, all at once; on a hardened cluster,
 * EncryptedSecrets.
 *
 * Delete removes the workers, then the control planes one after another; the cluster ceases to
 * exist with the last one.
 */
export class KubernetesCluster extends pulumi.ComponentResource {
  static readonly type = "croft:kubernetes:KubernetesCluster";
  /**
   * Administrator's kubeconfig for people on the workstation; secret. Depends only on the CAs and
   * the site.
   */
  readonly kubeconfig: pulumi.Output<string>;
  /** The same with a super-administrator's permissions, for Croft itself. */
  readonly superKubeconfig: pulumi.Output<string>;
  /**
   * Other URLs at which the workstation may reach the API, and the name that all API certificates
   * hold.
   */
  readonly otherServers: readonly string[];
  readonly serverName: string;
  readonly authorities: ClusterAuthorities;
  /** When this resource is deleted, everything inside the cluster is gone. */
  private readonly cluster: Cluster;
  /** What pods and releases need. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: KubernetesClusterArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site, hosts, artifacts } = args;
    const plan = planCluster(site);
    if (plan === undefined) throw new Error("a site without a cluster");
    super(KubernetesCluster.type, name, {}, opts);
    const count = plan.controlPlanes.length;
    // Only a warning: removing or replacing a control plane passes through an even number of them.
    if (count % 2 === 0) {
      const text = `${count} control planes survive no more failures than ${count - 1}: add or remove one when you can`;
      void pulumi.log.warn(text, this);
    }

    this.authorities = new ClusterAuthorities(name, { parent: this });
    const { authorities } = this;
    const stopSeconds = siteStopSeconds(site);
    const runtimes = Object.fromEntries(
      clusterHosts(site).map((host) => [
        host.name,
        new NodeRuntime(
          `${name}-${host.name}`,
          { host: hosts[host.name]!, artifacts, version: plan.version, stopSeconds },
          { parent: this },
        ),
      ]),
    );
    const members = plan.controlPlanes.map((node) => hosts[node.name]!.access);
    const nodeInputs = (node: NodePlan) => ({
      access: hosts[node.name]!.access,
      node: node.name,
      cluster: plan.name,
      address: node.address,
      endpoint: plan.endpoint,
      authority: authorities.authority,
      peers: members.filter(({ host }) => host !== node.name),
      version: plan.version,
      unit: renderKubeletUnit(node, stopSeconds),
      reservedMiB: node.reservedMiB,
      kubeletConfig: renderKubeletOptions(plan),
      acceptedLosses: acceptedLosses(site),
      ...(plan.hardened && { strictModes: true as const }),
      network: renderCni(),
      labels: node.labels,
      taints: node.taints,
    });
    const prerequisitesOf = (node: NodePlan) => [
      ...runtimes[node.name]!.ready,
      // The mesh between this node and the control planes must last until the node has left.
      ...args.mesh.between([node.name, ...members.map(({ host }) => host)]),
      ...args.balancers.flatMap((balancer) => balancer.serversOf([node.name])),
    ];

    this.cluster = new Cluster(
      name,
      {
        cluster: plan.name,
        candidates: plan.controlPlanes.map((node) => ({
          access: hosts[node.name]!.access,
          unit: renderKubeletUnit(node, stopSeconds),
          configuration: renderKubeadm(plan, node),
          ...(Object.keys(plan.apiServerArgs).length > 0 && {
            initialConfiguration: renderKubeadm({ ...plan, apiServerArgs: {} }, node),
          }),
        })),
        version: plan.version,
        authority: authorities.authority,
        authorities: authorities.files,
        podNetwork: plan.podNetwork,
        serviceNetwork: plan.serviceNetwork,
        corefile: plan.corefile,
        dnsHosts: plan.dnsHosts,
        ...(plan.dnsTolerations.length > 0 && { dnsTolerations: plan.dnsTolerations }),
      },
      {
        parent: this,
        // Any control plane may be the one that runs `kubeadm init`, which contacts the API by its
        // name at once, through a balancer that must already know that control plane. CoreDNS must
        // not be sent to servers that do not run yet.
        dependsOn: [...plan.controlPlanes.flatMap(prerequisitesOf), ...(args.nameServers ?? [])],
      },
    );

    const controlPlanes: ControlPlane[] = [];
    for (const node of plan.controlPlanes) {
      const before = controlPlanes.at(-1) ?? this.cluster;
      const inputs = nodeInputs(node);
      controlPlanes.push(
        new ControlPlane(
          `${name}-${node.name}`,
          {
            ...inputs,
            // Unknown in a preview that creates the cluster: it has no member yet through which
            // others could join.
            peers: this.cluster.id.apply(() => inputs.peers),
            configuration: renderKubeadm(plan, node),
            authorities: authorities.files,
          },
          // One after another: etcd admits one learner at a time, and changing two at once could
          // lose the quorum.
          { parent: this, dependsOn: [before, ...prerequisitesOf(node)] },
        ),
      );
    }

    if (plan.hardened) {
      // Any API server that does not encrypt yet would store a Secret in plain text again.
      const options = { parent: this, dependsOn: controlPlanes };
      new EncryptedSecrets(name, { cluster: plan.name, members }, options);
    }

    const flannel = this.flannel(name, plan, args, members);
    const workers = plan.workers.map(
      (node) =>
        new Worker(`${name}-${node.name}`, nodeInputs(node), {
          parent: this,
          // A worker contacts the API through any control plane, so all must exist. Without flannel
          // it never becomes Ready.
          dependsOn: [...controlPlanes, flannel, ...prerequisitesOf(node)],
        }),
    );

    const { administrator, superAdministrator } = authorities;
    const { authority } = authorities;
    this.kubeconfig = kubeconfigOf(plan, apiForPeople(site)!, authority, administrator);
    this.superKubeconfig = kubeconfigOf(
      plan,
      apiForWorkstation(site)!,
      authority,
      superAdministrator,
    );
    this.otherServers = otherApiUrls(site);
    this.serverName = apiName(site);
    this.ready = [...controlPlanes, ...workers, flannel];
    this.registerOutputs({ kubeconfig: this.kubeconfig });
  }

  private flannel(
    name: string,
    plan: ClusterPlan,
    { artifacts, hosts }: KubernetesClusterArgs,
    members: readonly ManagedHost["access"][],
  ): Addon {
    const image = imageReference(artifacts, "flannel", hosts[plan.controlPlanes[0]!.name]!.host);
    const objects = renderFlannel(plan, image);
    return new Addon(
      `${name}-flannel`,
      {
        cluster: plan.name,
        addon: "flannel",
        members,
        objects: Object.fromEntries(objects),
        order: objects.map(([key]) => key),
      },
      // Once the cluster is gone, the objects are gone too, and there is no API left to delete them
      // through.
      { parent: this, dependsOn: [this.cluster], deletedWith: this.cluster },
    );
  }
}

function kubeconfigOf(
  plan: ClusterPlan,
  api: WorkstationApi,
  authority: pulumi.Output<string>,
  client: Client,
): pulumi.Output<string> {
  return pulumi.secret(
    pulumi
      .all([authority, client.certificate, client.key])
      .apply(([authority, certificate, key]) =>
        renderKubeconfig({ cluster: plan.name, ...api, authority, certificate, key }),
      ),
  );
}
