import { DaemonSet } from "@pulumi/kubernetes/apps/v1/daemonSet";
import { ConfigMap } from "@pulumi/kubernetes/core/v1/configMap";
import { Namespace } from "@pulumi/kubernetes/core/v1/namespace";
import { Secret } from "@pulumi/kubernetes/core/v1/secret";
import { Service } from "@pulumi/kubernetes/core/v1/service";
import { ServiceAccount } from "@pulumi/kubernetes/core/v1/serviceAccount";
import type { Release } from "@pulumi/kubernetes/helm/v3/release";
import { Ingress } from "@pulumi/kubernetes/networking/v1/ingress";
import { IngressClass } from "@pulumi/kubernetes/networking/v1/ingressClass";
import type { Provider } from "@pulumi/kubernetes/provider";
import { ClusterRole } from "@pulumi/kubernetes/rbac/v1/clusterRole";
import { ClusterRoleBinding } from "@pulumi/kubernetes/rbac/v1/clusterRoleBinding";
import * as pulumi from "@pulumi/pulumi";
import { type ArtifactSources, foundArtifact } from "#artifacts/resolve";
import { type Site, withRole } from "#inventory/site";
import type { ManagedHost } from "../../host/managed-host";
import { withoutStatus } from "../../kubernetes/workload-options";
import { refuse } from "../../common/refuse";
import { trustsSiteCa } from "../../releases/containers/site-ca";
import type { Secrets } from "../../common/secrets";
import { AcmeCertificates } from "./acme-certificates";
import { caBundles } from "./ca-bundles";
import { PageAuthority } from "./certificate-authority";
import type { DnsChallenge } from "./dns-challenge";
import { loginSecret } from "./login";
import { type CertifiedApp, planWeb, serviceFaults, webAppUrls, type WebPlan } from "./plan";
import {
  certificateName,
  ingressName,
  outsideApps,
  renderExemptIngress,
  renderIngress,
  renderKeyring,
  renderTraefik,
  rules,
  traefik,
  wildcardName,
} from "./render";
import { renderFallback } from "./render-fallback";
import { renderOutside } from "./render-outside";
import { tunnel } from "./tunnel";
import { startPage } from "./start-page";

export interface WebArgs {
  /** A site with a `web` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  /** Must have passed `webArtifactFaults`. */
  readonly artifacts: ArtifactSources;
  readonly provider: Provider;
  /** Must have passed `userPasswordFaults`. */
  readonly secrets: Secrets;
  /** @default absent: the site has no DNS provider */
  readonly challenge?: DnsChallenge | undefined;
}

/**
 * Hostnames and HTTPS for releases, and for web apps outside the cluster.
 *
 * Creates: Traefik on every worker, with its RBAC objects and its IngressClass; the site's CA with
 * a certificate and a Secret for each host name, or else the AcmeCertificates; an Ingress for each
 * entry of a release's `page`, and a second one if paths are exempt from its login; a ConfigMap
 * with the routes to the other web apps and the home's networks; a Secret with the login; an
 * Ingress for the other web apps' certificates, or for the wildcard; a fallback Ingress and its
 * Service, if a release from a chart has a restricted route; the start page; the Service and
 * Ingresses of a tunnel; a CA bundle on each worker, if a container needs it.
 *
 * Delete removes the ingress routes and keeps the releases.
 */
export class Web extends pulumi.ComponentResource {
  static readonly type = "croft:web:Web";
  /** Root certificate of the site's CA, PEM; undefined if an ACME CA issues the certificates. */
  readonly authority: pulumi.Output<string> | undefined;
  /** URLs of the web apps, by the names that `webAppUrls` gives them. */
  readonly pages: Readonly<Record<string, string>>;
  /** What containers with `trustSiteCa` need; empty if there are none. */
  readonly caBundles: readonly pulumi.Resource[];
  private readonly parts: {
    readonly name: string;
    readonly args: WebArgs;
    readonly plan: WebPlan;
    readonly namespace: Namespace;
    readonly daemons: DaemonSet;
    readonly authority: PageAuthority | undefined;
    /** From `tunnel`. */
    readonly refusalsAt: (host: string) => pulumi.Resource[];
  };

  constructor(name: string, args: WebArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site } = args;
    const plan = planWeb(site);
    if (plan === undefined) throw new Error("a site without a web section");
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
    const { authentication } = plan;
    const inNamespace = { ...within, dependsOn: [namespace] };
    const files = [
      new ConfigMap(name, renderOutside(plan.outside, authentication), inNamespace),
      authentication && new Secret(`${name}.login`, loginSecret(site, args.secrets), inNamespace),
    ].filter((file) => file !== undefined);
    // A registry's digest is the same for all architectures.
    const { architecture } = withRole(site, "worker")[0]!;
    const { url, sha256 } = foundArtifact(args.artifacts, "traefik", architecture);
    const daemons = new DaemonSet(name, renderTraefik(plan, `${url}@sha256:${sha256}`), {
      ...within,
      ...withoutStatus,
      dependsOn: [account, binding, ingressClass, ...files],
    });

    if (plan.guarded.length > 0) {
      const { service, ingress } = renderFallback(plan);
      const backend = new Service(`${name}.fallback`, service, inNamespace);
      // It depends on no release, so that it is in place while they are installed.
      new Ingress(`${name}.fallback`, ingress, { ...within, dependsOn: [backend] });
    }

    const refusalsAt = site.web!.tunnel === undefined ? () => [] : tunnel(name, plan, inNamespace);

    const all = [...plan.certified, ...outsideApps(plan)];
    const authority = plan.acme
      ? undefined
      : new PageAuthority(
          name,
          { site: site.name, domain: site.web!.domain, pages: all },
          { parent: this },
        );
    const workers = withRole(site, "worker").map((host) => args.hosts[host.name]!);
    this.authority = authority?.certificate;
    this.caBundles = site.releases.some(trustsSiteCa)
      ? caBundles(name, workers, this.authority!, this)
      : [];
    this.pages = webAppUrls(site);
    this.parts = { name, args, plan, namespace, daemons, authority, refusalsAt };
  }

  /**
   * The second half, since a release may need the CA, and its routes need the release.
   * @param releases by name
   * @param ready what waits for their pods. An Ingress would wait ten minutes for those of a
   * release that has failed.
   */
  addRoutes(
    releases: ReadonlyMap<string, Release>,
    ready: ReadonlyMap<string, pulumi.Resource>,
  ): void {
    const { name, args, plan, namespace, daemons, authority, refusalsAt } = this.parts;
    const { site, provider } = args;
    const { acme, pages, certified, authentication } = plan;
    const within = { parent: this, provider };
    const outside = outsideApps(plan);
    const certificates =
      acme &&
      new AcmeCertificates(
        name,
        { ...args, releases, plan: { ...plan, acme }, traefik: daemons },
        { parent: this },
      );
    const certificateOf = (app: CertifiedApp): pulumi.Resource => {
      if (certificates) return certificates.pages[app.id]!;
      const { certificate, key } = authority!.pages[app.id]!;
      return new Secret(
        `${name}-${app.id}`,
        {
          metadata: { name: ingressName(app), namespace: app.namespace },
          type: "kubernetes.io/tls",
          stringData: { "tls.crt": certificate, "tls.key": key },
        },
        { ...within, dependsOn: [app.release ? releases.get(app.release)! : namespace] },
      );
    };
    const secretOf = acme === undefined ? ingressName : certificateName;
    const keyring = (secrets: Record<string, string>, made: readonly pulumi.Resource[]) =>
      new Ingress(`${name}.keyring`, renderKeyring(secrets), {
        ...within,
        dependsOn: [daemons, ...made],
      });

    const wildcard =
      certificates?.wildcard &&
      keyring({ [`*.${site.web!.domain}`]: wildcardName }, [certificates.wildcard]);
    if (wildcard === undefined && outside.length > 0)
      keyring(
        Object.fromEntries(outside.map((app) => [app.host, secretOf(app)])),
        outside.map(certificateOf),
      );

    const byHost = new Map(certified.map((app) => [app.host, wildcard ?? certificateOf(app)]));
    for (const app of pages) {
      const certificate = byHost.get(app.host)!;
      // An Ingress can name only a Secret of its own namespace.
      const own = certified.find(
        ({ host, release }) => host === app.host && release === app.release,
      );
      // Without its Service, an Ingress never becomes ready. What a chart has is known once Helm
      // has rendered it.
      const checked = releases.get(app.release)!.resourceNames.apply((objects) => {
        refuse(`${Web.type} "${name}"`, serviceFaults(app, objects));
        return daemons;
      });
      // A preview that changes the release does not know `checked`. If the others were hidden in
      // it, `--target` would take them from the state, and refuse them as duplicates when they
      // follow.
      const after = [
        daemons,
        certificate,
        ready.get(app.release)!,
        checked,
        ...refusalsAt(app.host),
      ];
      new Ingress(
        `${name}-${app.id}`,
        renderIngress(app, own && !wildcard ? secretOf(own) : undefined, authentication),
        { ...within, dependsOn: after },
      );
      if (app.login?.except)
        new Ingress(`${name}-${app.id} exempt`, renderExemptIngress(app, authentication), {
          ...within,
          dependsOn: after,
        });
    }

    if (plan.startPage)
      startPage(`${name}.start`, args, this.authority, { ...within, dependsOn: [daemons] });

    this.registerOutputs({ authority: this.authority, pages: this.pages });
  }
}
