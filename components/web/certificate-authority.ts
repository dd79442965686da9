import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { renewalDays } from "../kubernetes/live/node/certificates";
import type { CertifiedApp } from "./plan";

const hoursOfYear = 8760;

/** Certificate and key of a web app, PEM; the key is secret. */
export interface AppCertificate {
  readonly certificate: pulumi.Output<string>;
  readonly key: pulumi.Output<string>;
}

/**
 * The site's own CA for the web apps.
 *
 * Creates: its key and root certificate, valid for ten years; for each host name a key and a certificate, valid for one year
 * and renewed in the last month.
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
    args: { readonly site: string; readonly pages: readonly CertifiedApp[] },
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super(PageAuthority.type, name, {}, opts);
    const within = { parent: this };
    const keyOf = (owner: string) =>
      new tls.PrivateKey(owner, { algorithm: "ECDSA", ecdsaCurve: "P256" }, within).privateKeyPem;

    const key = keyOf(name);
    this.certificate = new tls.SelfSignedCert(
      name,
      {
        privateKeyPem: key,
        // What browsers and phones show in their lists of trusted CAs.
        subject: { commonName: `Croft ${args.site}` },
        isCaCertificate: true,
        setSubjectKeyId: true,
        validityPeriodHours: 10 * hoursOfYear,
        allowedUses: ["digital_signature", "cert_signing"],
      },
      within,
    ).certPem;
    this.pages = Object.fromEntries(
      args.pages.map(({ id, host }) => {
        const own = keyOf(`${name}-${id}`);
        const request = new tls.CertRequest(
          `${name}-${id}`,
          { privateKeyPem: own, dnsNames: [host] },
          within,
        );
        const { certPem } = new tls.LocallySignedCert(
          `${name}-${id}`,
          {
            certRequestPem: request.certRequestPem,
            caPrivateKeyPem: key,
            caCertPem: this.certificate,
            // Apple's systems refuse a certificate that is valid for more than 825 days.
            validityPeriodHours: hoursOfYear,
            earlyRenewalHours: renewalDays * 24,
            allowedUses: ["digital_signature", "server_auth"],
          },
          within,
        );
        return [id, { certificate: certPem, key: own }];
      }),
    );
    this.registerOutputs({ certificate: this.certificate });
  }
}
