import { Deployment } from "@pulumi/kubernetes/apps/v1/deployment";
import { Service } from "@pulumi/kubernetes/core/v1/service";
import { Ingress } from "@pulumi/kubernetes/networking/v1/ingress";
import * as pulumi from "@pulumi/pulumi";
import { lockedImage } from "#artifacts/images";
import type { ArtifactSources } from "#artifacts/resolve";
import { startPageImage } from "#artifacts/versions";
import { taggedImage } from "#inventory/image-reference";
import type { Site } from "#inventory/site";
import { withoutStatus } from "../../kubernetes/workload-options";
import { renderStartServer, startPageFiles } from "./render-start-server";

/** Creates the Deployment, Service and Ingress of the start page. @param authority the root certificate of the site's own CA */
export function startPage(
  name: string,
  { site, artifacts }: { readonly site: Site; readonly artifacts: ArtifactSources },
  authority: pulumi.Output<string> | undefined,
  opts: pulumi.CustomResourceOptions,
): void {
  const image = `${taggedImage(startPageImage)}@sha256:${lockedImage(artifacts, startPageImage)[0]!.sha256}`;
  const files = pulumi.output(authority).apply((pem) => startPageFiles(site, pem));
  const objects = renderStartServer(site, image, files);
  const deployment = new Deployment(name, objects.deployment, { ...opts, ...withoutStatus });
  const service = new Service(name, objects.service, { ...opts, dependsOn: [deployment] });
  new Ingress(name, objects.ingress, { ...opts, dependsOn: [service] });
}
