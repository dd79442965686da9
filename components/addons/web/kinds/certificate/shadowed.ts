import { Resolver } from "node:dns/promises";
import type { CertificateInputs } from "../../live/acme/inputs";

/** Warns of the public records that the site's DNS servers would hide, since they answer for this name with addresses alone. */
export async function shadowWarnings({
  name,
  resolvers,
}: NonNullable<CertificateInputs["shadowed"]>): Promise<string[]> {
  const resolver = new Resolver({ timeout: 2000, tries: 1 });
  resolver.setServers(resolvers);
  const [a, aaaa, mx] = await Promise.all(
    ["A", "AAAA", "MX"].map((type) =>
      resolver.resolve(name, type).then(
        () => true,
        () => false,
      ),
    ),
  );
  const hidden = [...(a || aaaa ? ["website"] : []), ...(mx ? ["mail records"] : [])];
  if (hidden.length === 0) return [];
  return [
    `the site's DNS servers will answer for ${name} itself, which hides its public ${hidden.join(" and ")} from the home; ` +
      `to prevent that, write \`domain: home.${name}\` in \`web\`, or give the domain itself neither the start page nor a \`page\``,
  ];
}
