import type { Provider } from "@pulumi/kubernetes/provider";
import { Role } from "@pulumi/kubernetes/rbac/v1/role";
import { RoleBinding } from "@pulumi/kubernetes/rbac/v1/roleBinding";
import * as pulumi from "@pulumi/pulumi";
import type { Site } from "#inventory/site";
import { monitoringUser } from "./cluster-reader";
import { scrapedContainers } from "./targets";

export interface PodAccessArgs {
  readonly site: Site;
  readonly provider: Provider;
  /** By name. They create their namespaces. */
  readonly releases: ReadonlyMap<string, pulumi.Resource>;
}

/**
 * Lets Prometheus reach pods through the API server, but only in the namespaces of releases with
 * `metrics`.
 *
 * Creates: a Role and a RoleBinding for each such release.
 */
export class PodAccess extends pulumi.ComponentResource {
  static readonly type = "croft:monitoring:PodAccess";

  constructor(name: string, args: PodAccessArgs, opts?: pulumi.ComponentResourceOptions) {
    super(PodAccess.type, name, {}, opts);
    const { site, provider, releases } = args;
    const apiGroup = "rbac.authorization.k8s.io";
    const namespaces = new Map(
      scrapedContainers(site).map((container) => [container.release, container.namespace]),
    );
    for (const [release, namespace] of namespaces) {
      const metadata = { name: `${monitoringUser}.${release}`, namespace };
      const within = { parent: this, provider, dependsOn: [releases.get(release)!] };
      const rules = [{ apiGroups: [""], resources: ["pods/proxy"], verbs: ["get"] }];
      new Role(`${name}-${release}`, { metadata, rules }, within);
      const roleRef = { apiGroup, kind: "Role", name: metadata.name };
      const subjects = [{ apiGroup, kind: "User", name: monitoringUser }];
      new RoleBinding(`${name}-${release}`, { metadata, roleRef, subjects }, within);
    }
    this.registerOutputs({});
  }
}
