import type { HostAccess } from "#provider/access";

export interface CertificateInputs {
  /** The control planes. */
  readonly members: readonly HostAccess[];
  /** Its Secret: "notes/wiki-certificate". */
  readonly secret: string;
  /** The names in it, sorted: "wiki.example.org", or "*.example.org,example.org". */
  readonly hostname: string;
  /** URL of the ACME server's directory. */
  readonly server: string;
  /**
   * "in time"; a read may also find "damaged", or "expires 2027-01-03" if its renewal has failed
   * for long.
   */
  readonly standing: string;
  /**
   * The domain itself, if it is among the names and the site's DNS servers answer for it, with
   * resolvers that see its public records.
   * @default absent: nothing is hidden
   */
  readonly shadowed?: { readonly name: string; readonly resolvers: readonly string[] };
}

export type WantedCertificate = Pick<
  CertificateInputs,
  "members" | "secret" | "hostname" | "server"
>;
