import { Service as KubernetesService } from "@pulumi/kubernetes/core/v1/service";
import type { Release } from "@pulumi/kubernetes/helm/v3/release";
import { Ingress } from "@pulumi/kubernetes/networking/v1/ingress";
import type { Provider } from "@pulumi/kubernetes/provider";
import * as pulumi from "@pulumi/pulumi";
import { type Site, withRole } from "../../inventory/site";
import { Service } from "../../provider/kinds/service/resource";
import { sha256 } from "../../provider/text";
import type { ManagedHost } from "../host/managed-host";
import { Certificate } from "./kinds/certificate/resource";
import type { WebPlan } from "./plan";
import { certificateName } from "./render";
import { certifierUnit, renderCertifier, renderVisits } from "./render-acme";

export interface AcmeCertificatesArgs {
  readonly site: Site;
  readonly plan: WebPlan & Required<Pick<WebPlan, "acme">>;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly provider: Provider;
  /** Traefik, in the namespace of what is made here. */
  readonly traefik: pulumi.Resource;
  /** The releases that the pages belong to, by name. */
  readonly releases: ReadonlyMap<string, Release>;
}

/**
 * The pages' certificates from an authority that speaks ACME, such as Let's Encrypt.
 *
 * Creates: on each control plane, the service that renews them; a Service and an Ingress for the authority's visits; a
 * Certificate for each page.
 *
 * Delete removes them. The authority keeps the account.
 */
export class AcmeCertificates extends pulumi.ComponentResource {
  static readonly type = "croft:web:AcmeCertificates";
  /** By release. */
  readonly pages: Readonly<Record<string, Certificate>>;

  constructor(name: string, args: AcmeCertificatesArgs, opts?: pulumi.ComponentResourceOptions) {
    super(AcmeCertificates.type, name, {}, opts);
    const { site, plan, hosts, provider, releases } = args;
    const controlPlanes = withRole(site, "control-plane").map((host) => hosts[host.name]!);

    const certifiers = controlPlanes.map(({ host, access, ready }) => {
      const files = Object.entries(renderCertifier(plan, host));
      return new Service(
        `${name}-${host.name}`,
        {
          access,
          unit: "croft-certificates.service",
          unitText: certifierUnit,
          restartOn: Object.fromEntries(files.map(([path, text]) => [path, sha256(text)])),
          files: Object.fromEntries(files.map(([path]) => [path, path])),
        },
        { parent: this, dependsOn: [...ready] },
      );
    });
    const visits = renderVisits(plan);
    const inCluster = { parent: this, provider, dependsOn: [args.traefik] };
    const service = new KubernetesService(name, visits.service, inCluster);
    const ingress = new Ingress(name, visits.ingress, { ...inCluster, dependsOn: [service] });

    this.pages = Object.fromEntries(
      plan.pages.map((page) => [
        page.release,
        new Certificate(
          `${name}-${page.release}`,
          {
            members: controlPlanes.map(({ access }) => access),
            secret: `${page.namespace}/${certificateName(page)}`,
            hostname: page.host,
            server: plan.acme.server,
          },
          // Its namespace is the release's.
          { parent: this, dependsOn: [...certifiers, ingress, releases.get(page.release)!] },
        ),
      ]),
    );
    this.registerOutputs({});
  }
}
