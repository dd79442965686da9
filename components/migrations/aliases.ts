/** The URNs under which a stored state may have a resource. */
import * as pulumi from "@pulumi/pulumi";

/**
 * A state may have a provider for each layer. Only one can become the site's; the others' objects
 * move over unchanged.
 */
export const apiProviderAliases = (site: pulumi.Resource): pulumi.Alias[] => [
  { name: "releases", parent: pulumi.createUrn("releases", "croft:releases:Releases", site) },
];

/** A state may have the clients of the DNS challenge below the component Web. */
export function dnsClientAliases(name: string, site: pulumi.Resource): pulumi.Alias[] {
  const web = pulumi.createUrn(name, "croft:web:Web", site);
  return [{ parent: pulumi.createUrn(name, "croft:web:AcmeCertificates", web) }];
}
