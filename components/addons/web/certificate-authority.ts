import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { command } from "#inventory/suggest";
import {
  authorityLifetime,
  leafLifetime,
  warnOfExpiry,
} from "../../kubernetes/certificate-lifetimes";
import { type ComponentFault, refuse } from "../../common/refuse";
import { ConstrainedRoot } from "./kinds/constrained-root/resource";
import type { CertifiedApp } from "./plan";

/** Certificate and key of a web app, PEM; the key is secret. */
export interface AppCertificate {
  readonly certificate: pulumi.Output<string>;
  readonly key: pulumi.Output<string>;
}

/**
 * The site's own CA for the web apps.
 *
 * Creates: its key and root certificate, valid for ten years and for one domain; for each host name
 * a key and a certificate.
 *
 * Delete removes them from the state.
 */
export class PageAuthority extends pulumi.ComponentResource {
  static readonly type = "croft:web:PageAuthority";
  /** The root certificate, PEM. */
  readonly certificate: pulumi.Output<string>;
  /** By `id`. */
  readonly pages: Readonly<Record<string, AppCertificate>>;

  constructor(
    name: string,
    args: {
      readonly site: string;
      readonly domain: string;
      readonly pages: readonly CertifiedApp[];
    },
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super(PageAuthority.type, name, {}, opts);
    const within = { parent: this };
    const keyOf = (owner: string) =>
      new tls.PrivateKey(owner, { algorithm: "ECDSA", ecdsaCurve: "P256" }, within).privateKeyPem;

    const key = keyOf(name);
    const root = new tls.SelfSignedCert(
      name,
      {
        privateKeyPem: key,
        // What browsers and phones show in their lists of trusted CAs.
        subject: { commonName: `Croft ${args.site}`, organizationalUnit: args.domain },
        isCaCertificate: true,
        setSubjectKeyId: true,
        ...authorityLifetime,
        allowedUses: ["digital_signature", "cert_signing"],
      },
      // So the state keeps the domain that the CA was created for. It has none for a CA whose root
      // has no name constraints, and which devices already trust.
      { ...within, ignoreChanges: ["subject"] },
    );
    const domain = root.subject.apply((subject) => {
      const permitted = subject?.organizationalUnit ?? "";
      refuse(`${PageAuthority.type} "${name}"`, domainFaults(args.domain, permitted));
      return permitted;
    });
    const constrained = new ConstrainedRoot(name, { template: root.certPem, key, domain }, within);
    this.certificate = domain.apply((known) => (known ? constrained.certificate : root.certPem));
    const issued: tls.LocallySignedCert[] = [];
    this.pages = Object.fromEntries(
      args.pages.map(({ id, host }) => {
        const own = keyOf(`${name}-${id}`);
        const request = new tls.CertRequest(
          `${name}-${id}`,
          { privateKeyPem: own, dnsNames: [host] },
          within,
        );
        const leaf = new tls.LocallySignedCert(
          `${name}-${id}`,
          {
            certRequestPem: request.certRequestPem,
            caPrivateKeyPem: key,
            caCertPem: this.certificate,
            ...leafLifetime,
            allowedUses: ["digital_signature", "server_auth"],
          },
          within,
        );
        issued.push(leaf);
        return [id, { certificate: leaf.certPem, key: own }];
      }),
    );
    warnOfExpiry("the web apps", root, issued);
    this.registerOutputs({ certificate: this.certificate });
  }
}

/**
 * The URNs of the CA's key and template. With the same key, the former root would still vouch for
 * whatever the new one signs.
 */
const rootPattern = "**PageAuthority$tls**::web";

/** @param permitted empty if the root is valid for all names */
function domainFaults(domain: string, permitted: string): ComponentFault[] {
  if (permitted === "" || `.${domain}`.endsWith(`.${permitted}`)) return [];
  const reason =
    `the root certificate is valid only for ${permitted}, so ${domain} needs a new one; write ${permitted} again, or run ` +
    `\`${command("up", `-- --replace '${rootPattern}'`)}\` and install the new root on every device`;
  return [{ path: "web.domain", reason }];
}
