import { loadX509, signerOf } from "#components/kubernetes/signing";
import type { Kind } from "#provider/kind";
import type { ConstrainedRootInputs } from "./resource";

const issue = async (inputs: ConstrainedRootInputs) => ({
  certificate: inputs.domain && (await issueRoot(inputs)),
});

export const kind: Kind<ConstrainedRootInputs> = {
  type: "croft:web:ConstrainedRoot",
  // Neither of the other two changes without the template.
  onChange: { template: "replace", key: "silent", domain: "silent" },
  onlyChecks: true,
  id: () => "root",

  describe({ op, inputs: { domain } }) {
    const object = "the root certificate of the web apps";
    if (op === "delete") return { verb: "forget", object };
    return { verb: domain ? "issue" : "keep", object };
  },

  read: async (_reader, inputs) => ({ inputs }),
  create: (_session, inputs) => issue(inputs),
  update: (_session, _olds, news) => issue(news),
  async delete() {},
};

/**
 * A root that can vouch only for TLS servers in one domain, and for no other CA. @returns it as PEM
 */
async function issueRoot({ template, key, domain }: ConstrainedRootInputs): Promise<string> {
  const x509 = await loadX509();
  const { subjectName, publicKey, notBefore, notAfter } = new x509.X509Certificate(template);
  const root = await x509.X509CertificateGenerator.create({
    ...{ subject: subjectName, issuer: subjectName, publicKey, notBefore, notAfter },
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
      new x509.Extension("2.5.29.30", true, nameConstraints(domain)),
    ],
    ...(await signerOf(key)),
  });
  return `${root.toString("pem")}\n`;
}

const tags = { sequence: 0x30, permitted: 0xa0, excluded: 0xa1, dnsName: 0x82, ipAddress: 0x87 };

/**
 * Permits the domain and the names below it. IP addresses would stay unconstrained, so all are
 * excluded, by an address and a mask of zeros for each family. The library has no class for this
 * extension.
 * @see RFC 5280, section 4.2.1.10
 */
function nameConstraints(domain: string) {
  const subtree = (tag: number, name: Uint8Array) => der(tags.sequence, der(tag, name));
  return der(
    tags.sequence,
    der(tags.permitted, subtree(tags.dnsName, Buffer.from(domain))),
    der(tags.excluded, ...[4, 16].map((bytes) => subtree(tags.ipAddress, Buffer.alloc(2 * bytes)))),
  );
}

/** @see X.690, section 8.1 */
function der(tag: number, ...parts: Uint8Array[]) {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size =
    length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Uint8Array.from([tag, ...size, ...content]);
}
