import { DaemonSet } from "@pulumi/kubernetes/apps/v1/daemonSet";
import { Namespace } from "@pulumi/kubernetes/core/v1/namespace";
import { Secret } from "@pulumi/kubernetes/core/v1/secret";
import { ServiceAccount } from "@pulumi/kubernetes/core/v1/serviceAccount";
import type { Release } from "@pulumi/kubernetes/helm/v3/release";
import { Ingress } from "@pulumi/kubernetes/networking/v1/ingress";
import { IngressClass } from "@pulumi/kubernetes/networking/v1/ingressClass";
import type { Provider } from "@pulumi/kubernetes/provider";
import { ClusterRole } from "@pulumi/kubernetes/rbac/v1/clusterRole";
import { ClusterRoleBinding } from "@pulumi/kubernetes/rbac/v1/clusterRoleBinding";
import * as pulumi from "@pulumi/pulumi";
import { type ArtifactSources, foundArtifact } from "../../artifacts/resolve";
import { type Site, withRole } from "../../inventory/site";
import type { ManagedHost } from "../host/managed-host";
import { refuse } from "../refuse";
import { AcmeCertificates } from "./acme-certificates";
import { PageAuthority } from "./page-authority";
import { type PagePlan, planWeb, serviceFaults } from "./plan";
import { certificateName, pageName, renderIngress, renderTraefik, rules, traefik } from "./render";

export interface WebArgs {
  /** A site with a `web` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  /** Must have passed `webArtifactFaults`. */
  readonly artifacts: ArtifactSources;
  readonly provider: Provider;
  /** The releases that the pages belong to, by name. */
  readonly releases: ReadonlyMap<string, Release>;
}

/**
 * Names and HTTPS for the releases' pages.
 *
 * Creates: Traefik on every worker, with its rights and its IngressClass; the site's authority with a
 * certificate and a Secret for each page, or else the AcmeCertificates; an Ingress for each page.
 *
 * Delete takes the pages away and keeps the releases.
 */
export class Web extends pulumi.ComponentResource {
  static readonly type = "croft:web:Web";
  /** Root certificate of the site's authority, PEM; undefined if somebody else certifies the pages. */
  readonly authority: pulumi.Output<string> | undefined;
  /** URLs of the pages, by release. */
  readonly pages: Readonly<Record<string, string>>;

  constructor(name: string, args: WebArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site } = args;
    const plan = planWeb(site);
    if (plan === undefined) throw new Error("a site without pages");
    super(Web.type, name, {}, opts);
    const { provider } = args;
    const within = { parent: this, provider };
    const metadata = { name: traefik };
    const namespace = new Namespace(name, { metadata }, within);
    const account = new ServiceAccount(
      name,
      { metadata: { ...metadata, namespace: traefik } },
      { ...within, dependsOn: [namespace] },
    );
    const role = new ClusterRole(name, { metadata, rules }, within);
    const binding = new ClusterRoleBinding(
      name,
      {
        metadata,
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: traefik },
        subjects: [{ kind: "ServiceAccount", name: traefik, namespace: traefik }],
      },
      { ...within, dependsOn: [role] },
    );
    const ingressClass = new IngressClass(
      name,
      { metadata, spec: { controller: "traefik.io/ingress-controller" } },
      within,
    );
    // A registry's digest is the same for all architectures.
    const { architecture } = withRole(site, "worker")[0]!;
    const { url, sha256 } = foundArtifact(args.artifacts, "traefik", architecture);
    const daemons = new DaemonSet(name, renderTraefik(plan, `${url}@sha256:${sha256}`), {
      ...within,
      dependsOn: [account, binding, ingressClass],
    });

    const { acme, pages } = plan;
    const { hosts, releases } = args;
    const certificates =
      acme &&
      new AcmeCertificates(
        name,
        { site, plan: { ...plan, acme }, hosts, provider, traefik: daemons, releases },
        { parent: this },
      );
    const authority =
      acme === undefined
        ? new PageAuthority(name, { site: site.name, pages }, { parent: this })
        : undefined;
    const ownCertificate = (page: PagePlan) => {
      const { certificate, key } = authority!.pages[page.release]!;
      return new Secret(
        `${name}-${page.release}`,
        {
          metadata: { name: pageName(page), namespace: page.namespace },
          type: "kubernetes.io/tls",
          stringData: { "tls.crt": certificate, "tls.key": key },
        },
        // Its namespace is the release's.
        { ...within, dependsOn: [releases.get(page.release)!] },
      );
    };

    for (const page of pages) {
      const certificate = certificates?.pages[page.release] ?? ownCertificate(page);
      // Without its Service, an Ingress never becomes ready. What a chart has is known once Helm has rendered it.
      const after = releases.get(page.release)!.resourceNames.apply((objects) => {
        refuse(`${Web.type} "${name}"`, serviceFaults(page, objects));
        return [daemons, certificate];
      });
      new Ingress(
        `${name}-${page.release}`,
        renderIngress(page, acme === undefined ? pageName(page) : certificateName(page)),
        { ...within, dependsOn: after },
      );
    }

    this.authority = authority?.certificate;
    this.pages = Object.fromEntries(pages.map((page) => [page.release, `https://${page.host}/`]));
    this.registerOutputs({ authority: this.authority, pages: this.pages });
  }
}
