import * as pulumi from "@pulumi/pulumi";
import { type Site, withRole } from "#inventory/site";
import { accessOf } from "#provider/access";
import { collapsed } from "#provider/resource";
import { Addon } from "#components/kubernetes/kinds/kubernetes-addon/resource";
import type { KubernetesCluster } from "#components/kubernetes/kubernetes-cluster";
import { keyedTexts } from "#components/kubernetes/render-flannel";
import { ForeignIngresses } from "../kinds/foreign-ingresses/resource";
import { ownIngressesOf } from "./ingresses";
import { renderPrivacyPolicy } from "./render-policy";

export interface IngressPrivacyArgs {
  /** A site with a `web` section. */
  readonly site: Site;
  readonly kubernetes: KubernetesCluster;
}

/**
 * Makes every Ingress private that does not say otherwise. It comes before the cluster's provider,
 * so that the program's own Ingresses find it in force.
 *
 * Creates: an Addon with the admission policy, and the ForeignIngresses. Delete removes the policy,
 * and leaves the Ingresses as they are.
 */
export class IngressPrivacy extends pulumi.ComponentResource {
  static readonly type = "croft:web:IngressPrivacy";
  readonly ready: readonly pulumi.Resource[];

  constructor(
    name: string,
    { site, kubernetes }: IngressPrivacyArgs,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super(IngressPrivacy.type, name, {}, opts);
    const { publicCharts, ...own } = ownIngressesOf(site);
    const objects = Object.fromEntries(
      keyedTexts(renderPrivacyPolicy(site.kubernetes!.version, publicCharts)),
    );
    const members = collapsed(withRole(site, "control-plane").map(accessOf));
    const policy = new Addon(
      name,
      {
        cluster: site.name,
        addon: "private-ingresses",
        members,
        objects,
        order: Object.keys(objects),
      },
      { parent: this, dependsOn: [...kubernetes.ready] },
    );
    const inputs = {
      kubeconfig: pulumi.secret(kubernetes.superKubeconfig),
      publicCharts,
      own: collapsed(own),
    };
    this.ready = [new ForeignIngresses(name, inputs, { parent: this, dependsOn: [policy] })];
    this.registerOutputs({});
  }
}
