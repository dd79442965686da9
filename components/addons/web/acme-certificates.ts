import { Service as KubernetesService } from "@pulumi/kubernetes/core/v1/service";
import type { Release } from "@pulumi/kubernetes/helm/v3/release";
import { Ingress } from "@pulumi/kubernetes/networking/v1/ingress";
import type { Provider } from "@pulumi/kubernetes/provider";
import * as pulumi from "@pulumi/pulumi";
import { type Site, withRole } from "#inventory/site";
import { Service } from "#provider/kinds/service/resource";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import type { DnsChallenge } from "./dns-challenge";
import { Certificate } from "./kinds/certificate/resource";
import { type CertifiedApp, type WebPlan, wildcardNames } from "./plan";
import { certificateName, outsideApps } from "./render";
import { renewalUnit, renderRenewalFiles, renderChallengeRoute } from "./render-acme";

export interface AcmeCertificatesArgs {
  readonly site: Site;
  readonly plan: WebPlan & Required<Pick<WebPlan, "acme">>;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly provider: Provider;
  /** Traefik, in the namespace of the objects created here. */
  readonly traefik: pulumi.Resource;
  /** The releases that the web apps belong to, by name. */
  readonly releases: ReadonlyMap<string, Release>;
  /** @default absent: the site has no DNS provider */
  readonly challenge?: DnsChallenge | undefined;
}

/**
 * The web apps' certificates from an ACME CA, such as Let's Encrypt.
 *
 * Creates: on each control plane, the service that renews them; a Service and an Ingress for
 * HTTP-01 challenges; a Certificate for each host name. With a DNS provider, one wildcard
 * Certificate covers all web apps instead.
 *
 * Delete removes them. The CA keeps the account.
 */
export class AcmeCertificates extends pulumi.ComponentResource {
  static readonly type = "croft:web:AcmeCertificates";
  /** By `id`; none with a DNS provider. */
  readonly pages: Readonly<Record<string, Certificate>> = {};
  /** Undefined without a DNS provider. */
  readonly wildcard: Certificate | undefined;

  constructor(name: string, args: AcmeCertificatesArgs, opts?: pulumi.ComponentResourceOptions) {
    super(AcmeCertificates.type, name, {}, opts);
    const { site, plan, hosts, provider, releases, challenge } = args;
    const controlPlanes = withRole(site, "control-plane").map((host) => hosts[host.name]!);

    const renewers = controlPlanes.map(({ host, access, ready }) => {
      const files = Object.entries(renderRenewalFiles(plan, host));
      return new Service(
        `${name}-${host.name}`,
        {
          access,
          unit: "croft-certificates.service",
          unitText: renewalUnit,
          restartOn: Object.fromEntries(files.map(([path, text]) => [path, sha256(text)])),
          files: Object.fromEntries(files.map(([path]) => [path, path])),
        },
        { parent: this, dependsOn: [...ready] },
      );
    });

    if (challenge !== undefined) {
      const { domain } = site.web!;
      const isShadowed = site.dns !== undefined && wildcardNames(site).includes(domain);
      const shadowed = { name: domain, resolvers: plan.acme.dns!.resolvers };
      this.wildcard = new Certificate(
        name,
        { ...challenge.wanted, ...(isShadowed && { shadowed }) },
        { parent: this, dependsOn: [...renewers, ...challenge.ready, args.traefik] },
      );
    } else {
      const common = {
        members: controlPlanes.map(({ access }) => access),
        server: plan.acme.server,
      };
      const challenges = renderChallengeRoute(plan);
      const inCluster = { parent: this, provider, dependsOn: [args.traefik] };
      const service = new KubernetesService(name, challenges.service, inCluster);
      const ingress = new Ingress(name, challenges.ingress, { ...inCluster, dependsOn: [service] });
      const certify = (app: CertifiedApp) => {
        const namespaceOwner = app.release ? releases.get(app.release)! : args.traefik;
        const secret = `${app.namespace}/${certificateName(app)}`;
        const certificate = new Certificate(
          `${name}-${app.id}`,
          { ...common, secret, hostname: app.host },
          { parent: this, dependsOn: [...renewers, ingress, namespaceOwner] },
        );
        return [app.id, certificate] as const;
      };
      this.pages = Object.fromEntries([...plan.certified, ...outsideApps(plan)].map(certify));
    }
    this.registerOutputs({});
  }
}
