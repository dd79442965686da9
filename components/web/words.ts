import { z } from "zod";
import { canonical } from "../../inventory/network";
import { shown } from "../../inventory/one-line";
import { domainName, httpUrl, text, word } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";

export interface Web {
  /** "home.internal" */
  readonly domain: string;
  /** Who certifies the pages. @default absent: the site's own authority */
  readonly acme?: Acme;
}

/** A certificate authority that speaks ACME. */
export interface Acme {
  /** URL of its directory. */
  readonly server: string;
  /** Under which it knows the site. */
  readonly email: string;
  /** Certificates that the server itself is trusted by, PEM. @default absent: the usual authorities */
  readonly authority?: string;
}

/** Let's Encrypt, as lego's own help names it. */
const defaults = {
  server: "https://acme-v02.api.letsencrypt.org/directory",
  authority: undefined,
};

const email = text((value) =>
  /^[\w.+-]+@[\w-]+(\.[\w-]+)+$/.test(value)
    ? undefined
    : `${shown(value)} is not an email address; write one like me@example.org`,
);

const certificates = text((value) =>
  /^\s*(-----BEGIN CERTIFICATE-----[\w+/=\s]+-----END CERTIFICATE-----\s*)+$/.test(value)
    ? undefined
    : "is not a certificate; write its PEM text, from -----BEGIN CERTIFICATE----- on",
);

const words = z
  .strictObject({
    domain: domainName
      .describe("Domain of all pages. Its names have to lead to the load balancers.")
      .meta({ examples: ["home.internal"] }),
    certificates: word(["own", "letsencrypt"])
      .describe(
        "Who certifies the pages. `own`: an authority of the site, whose root certificate is the stack output `webAuthority`. `letsencrypt`: Let's Encrypt, which visits each page's name on port 80 from the internet.",
      )
      .meta({ examples: ["own"] }),
    email: email
      .optional()
      .describe(
        "Address of the site's account at the authority, if not `hostmaster@` and the domain. Let's Encrypt sends no reminders to it.",
      )
      .meta({ examples: ["me@example.org"] }),
    acme: z
      .strictObject({
        server: httpUrl("https://acme.example.org/directory", { path: true })
          .describe("URL of its directory.")
          .meta({ examples: ["https://acme.example.org/directory"] }),
        authority: certificates
          .optional()
          .describe(
            "PEM of the certificate authority that has signed the server's own certificate, if the hosts do not know it.",
          ),
      })
      .optional()
      .describe("Another authority that speaks ACME, in place of Let's Encrypt."),
  })
  .describe(
    "HTTPS for the releases that have a `page`. It takes ports 80 and 443 of the load balancers and of every worker.",
  );

export const webSection = section(words.optional(), (web): Web | undefined => {
  if (web === undefined) return undefined;
  const domain = canonical(web.domain);
  if (web.certificates === "own") return { domain };
  // Let's Encrypt needs no address, but Debian's lego does not start without one.
  const { email = `hostmaster@${domain}`, acme: { server, authority } = defaults } = web;
  return { domain, acme: { server, email, ...(authority && { authority }) } };
});
