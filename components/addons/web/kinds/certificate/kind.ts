import { Resolver } from "node:dns/promises";
import type { Kind } from "#provider/kind";
import { SilentError } from "#provider/silence";
import { readyControlPlane } from "#components/kubernetes/live/membership/members";
import { ensureCertificate, listCertificates, script } from "../../live/acme/issue";
import { observeCertificate } from "../../live/acme/observe";
import type { CertificateInputs } from "../../live/acme/inputs";

const REMOVE = script("remove_certificate");

export const kind: Kind<CertificateInputs> = {
  type: "croft:web:Certificate",
  optional: ["shadowed"],
  onChange: {
    members: "silent",
    secret: "replace",
    hostname: "update",
    server: "update",
    standing: "update",
    shadowed: "silent",
  },
  id: ({ secret }) => secret,
  describe({ op, inputs: { hostname, server } }) {
    if (op === "delete") return { verb: "remove", object: `the certificate of ${hostname}` };
    const authority = new URL(server).hostname;
    return {
      verb: "get",
      object: `a certificate for ${hostname.replace(",", " and ")} from ${authority}`,
    };
  },

  async read(reader, declared) {
    const list = await listCertificates(reader, declared.members);
    if (list === undefined) throw new SilentError("reading the certificates: no API answers");
    const inputs = observeCertificate(declared, list);
    return inputs && { inputs };
  },
  async warn(_reader, { shadowed }, live) {
    const isNew = shadowed !== undefined && !live?.hostname.split(",").includes(shadowed.name);
    return isNew ? shadowWarnings(shadowed) : [];
  },
  create: ensureCertificate,
  update: (session, _olds, news) => ensureCertificate(session, news),
  async delete(session, { members, secret }) {
    const through = await readyControlPlane(session, members);
    await session.run(through, { text: REMOVE, vars: { place: secret } });
  },
};

/**
 * Warns of the public records that the site's DNS servers would hide, since they answer for this
 * name with addresses alone.
 */
async function shadowWarnings({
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
