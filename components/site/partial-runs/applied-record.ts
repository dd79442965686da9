import type * as pulumi from "@pulumi/pulumi";
import type { Site } from "#inventory/site";
import { KeptImages } from "../../addons/builds/kinds/kept-images/resource";
import { planFingerprints } from "./fingerprints";
import { AppliedSite } from "./kinds/applied-site/resource";
import { releaseOfResource } from "./targets";

/**
 * Declares the AppliedSite after all resources of a site but those of its releases, one of which
 * may fail.
 */
export class AppliedRecord {
  private readonly shared: pulumi.Resource[] = [];

  constructor(private readonly site: Site) {}

  /** For the options of the site's component. It changes nothing. */
  readonly collect: pulumi.ResourceTransformation = ({ resource, type, name }) => {
    const followsRelease = type === KeptImages.type || releaseOfResource(name, this.site.releases);
    if (!followsRelease) this.shared.push(resource);
    return undefined;
  };

  /**
   * It does not depend on them, since Pulumi would then refuse each targeted run that deletes one
   * of them.
   */
  declare(parent: pulumi.Resource, kubeconfig: pulumi.Output<string> | undefined): void {
    const registered = this.shared.map(({ urn }) => new Promise((resolve) => urn.apply(resolve)));
    const dependsOn = Promise.all(registered).then(() => []);
    const inputs = { ...planFingerprints(this.site), ...(kubeconfig && { kubeconfig }) };
    new AppliedSite("site", inputs, { parent, dependsOn });
  }
}
