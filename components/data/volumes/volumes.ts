import { Deployment } from "@pulumi/kubernetes/apps/v1/deployment";
import { Job } from "@pulumi/kubernetes/batch/v1/job";
import { ConfigMap } from "@pulumi/kubernetes/core/v1/configMap";
import { Namespace } from "@pulumi/kubernetes/core/v1/namespace";
import type { Provider } from "@pulumi/kubernetes/provider";
import { ClusterRole } from "@pulumi/kubernetes/rbac/v1/clusterRole";
import { ClusterRoleBinding } from "@pulumi/kubernetes/rbac/v1/clusterRoleBinding";
import { Role } from "@pulumi/kubernetes/rbac/v1/role";
import { RoleBinding } from "@pulumi/kubernetes/rbac/v1/roleBinding";
import { StorageClass } from "@pulumi/kubernetes/storage/v1/storageClass";
import * as pulumi from "@pulumi/pulumi";
import { type ArtifactSources, foundArtifact } from "#artifacts/resolve";
import { isNode, type Site, withRole } from "#inventory/site";
import { accessOf } from "#provider/access";
import { GivenUpNode } from "./kinds/given-up-node/resource";
import { withoutStatus } from "../../kubernetes/workload-options";
import { LocalVolumes } from "./kinds/local-volumes/resource";
import { VolumesPlace } from "./kinds/volumes-place/resource";
import { localSource } from "./live/own-disk";
import {
  planLocalVolumes,
  planVolumes,
  usesProvisioner,
  volumesDirectory,
  type VolumesPlan,
} from "./plan";
import {
  clusterRules,
  ownRules,
  provisioner,
  renderClass,
  renderConfiguration,
  renderErasure,
  renderNotice,
  renderProvisioner,
} from "./render";

export interface VolumesArgs {
  /** A site that `hasVolumes`. */
  readonly site: Site;
  /** Must have passed `volumesArtifactFaults`. */
  readonly artifacts: ArtifactSources;
  readonly provider: Provider;
  /** Nodes that can run pods, and have the shared filesystem. */
  readonly prerequisites: readonly pulumi.Resource[];
}

/**
 * Dynamically provisioned volumes, as folders of the shared filesystem, or of the only node's disk;
 * and local volumes.
 *
 * Creates: upstream's local-path-provisioner with its namespace, RBAC objects and configuration;
 * the StorageClass that is the cluster's default; a Job that erases the data of the claims listed
 * in `erase`; without Ceph, a GivenUpNode for each node that is declared offline; the VolumesPlace;
 * the LocalVolumes.
 *
 * Delete keeps the volumes that exist, and their data.
 */
export class Volumes extends pulumi.ComponentResource {
  static readonly type = "croft:volumes:Volumes";
  /** What releases with claims need. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: VolumesArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site } = args;
    super(Volumes.type, name, {}, opts);
    const plan = planVolumes(site);
    const members = withRole(site, "control-plane").map(accessOf);
    const nodes = site.hosts.filter(isNode).map(accessOf);
    const [source, directory] = [plan?.source ?? localSource, volumesDirectory(site)];
    // It depends on nothing: a run without a preview must fail before a node has joined or a mount
    // hides the data.
    const place = new VolumesPlace(name, { nodes, members, source, directory }, { parent: this });
    const onNodes = { parent: this, dependsOn: [...args.prerequisites] };
    if (site.storage === undefined)
      for (const { name: node } of site.hosts.filter((h) => isNode(h) && h.state === "offline"))
        new GivenUpNode(`${name}-${node}`, { members, node }, onNodes);
    const local = planLocalVolumes(site);
    this.ready = [
      ...(plan === undefined ? [place] : this.provisioning(name, args, plan, place)),
      ...(local === undefined ? [] : [new LocalVolumes(name, local, onNodes)]),
    ];
    this.registerOutputs({});
  }

  /** @returns what claims need */
  private provisioning(
    name: string,
    args: VolumesArgs,
    plan: VolumesPlan,
    place: pulumi.Resource,
  ): pulumi.Resource[] {
    const { site, artifacts } = args;
    // A registry's digest is the same for all architectures.
    const { architecture } = withRole(site, "control-plane")[0]!;
    const image = foundArtifact(artifacts, "local-path-provisioner", architecture);

    if (plan.node !== undefined && usesProvisioner(site))
      void pulumi.log.info(renderNotice(plan.node, plan.directory), this);

    const within = { parent: this, provider: args.provider };
    const metadata = { name: provisioner };
    const namespace = new Namespace(name, { metadata }, within);
    const inside = { ...within, dependsOn: [namespace] };
    const own = { metadata: { ...metadata, namespace: provisioner } };
    const apiGroup = "rbac.authorization.k8s.io";
    const subjects = [{ kind: "ServiceAccount", name: "default", namespace: provisioner }];
    const clusterRole = new ClusterRole(name, { metadata, rules: clusterRules }, within);
    const role = new Role(name, { ...own, rules: ownRules }, inside);
    const bindings = [
      new ClusterRoleBinding(
        name,
        { metadata, roleRef: { apiGroup, kind: "ClusterRole", name: provisioner }, subjects },
        { ...within, dependsOn: [clusterRole] },
      ),
      new RoleBinding(
        name,
        { ...own, roleRef: { apiGroup, kind: "Role", name: provisioner }, subjects },
        { ...within, dependsOn: [role] },
      ),
    ];
    // Flannel's image has a shell, and every node has that image.
    const shell = foundArtifact(artifacts, "flannel", architecture).url;
    const configuration = new ConfigMap(
      name,
      { ...own, data: renderConfiguration(plan, shell) },
      // All pods wait for this, and would create their folders beneath the mount point of a
      // filesystem that is not there yet.
      { ...within, dependsOn: [namespace, place, ...args.prerequisites] },
    );
    const deployment = new Deployment(
      name,
      { ...own, spec: renderProvisioner(plan, `${image.url}@sha256:${image.sha256}`) },
      { ...within, ...withoutStatus, dependsOn: [configuration, ...bindings] },
    );
    if (plan.erase.length > 0)
      new Job(
        name,
        {
          metadata: { name: `${provisioner}-erase`, namespace: provisioner },
          spec: renderErasure(plan, shell),
        },
        // Once the configuration is in place, the teardown script erases the volumes that are
        // released later.
        { ...within, dependsOn: [configuration] },
      );
    return [deployment, new StorageClass(name, renderClass(plan), within)];
  }
}
