import { z } from "zod";
import {
  canonical,
  canonicalNetwork,
  isLoopback,
  parseAddress,
  specialRangeOf,
} from "#inventory/network";
import { shown } from "#inventory/one-line";
import { dnsLabel, domainName, hostOf, httpUrl, named, oneOf, text } from "#inventory/schema/texts";
import { section } from "#inventory/sections";
import { type Audience, type Login, loginOf } from "../../releases/schema/page";
import { accessFields, type Authentication, authenticationOf } from "./access-schema";
import { dnsProviderFault } from "./dns-providers";

export interface Web {
  /** "home.internal" */
  readonly domain: string;
  /** The CA that issues the web apps' certificates. @default absent: the site's own CA */
  readonly acme?: Acme;
  /** In name order. @default absent: none */
  readonly pages?: readonly OutsideWebApp[];
  /** @default absent: it has none */
  readonly startPage?: boolean;
  /**
   * Who may visit the web apps of releases that do not say it themselves. @default absent: `home`
   */
  readonly from?: Audience;
  /** Further networks that count as home, CIDR. @default absent: none */
  readonly homeNetworks?: readonly string[];
  /** The release that is a tunnel's connector. @default absent: the site has no tunnel */
  readonly tunnel?: string;
  /** @default absent: no web app has a login */
  readonly authentication?: Authentication;
}

/** The ingress route of a web app that runs outside the cluster. */
export interface OutsideWebApp {
  /** A label below the domain: "files". */
  readonly name: string;
  /** URL of the backend: "http://192.168.1.5:5000". */
  readonly url: string;
  /** Who may visit it. */
  readonly from: Audience;
  /** @default absent: it has none */
  readonly login?: Login;
}

/** A certificate authority that supports ACME. */
export interface Acme {
  /** URL of its directory. */
  readonly server: string;
  /** Email address of the site's ACME account. */
  readonly email: string;
  /**
   * CA certificates for verifying the ACME server itself, PEM.
   * @default absent: the system's trust store
   */
  readonly authority?: string;
  /** For one wildcard certificate by DNS-01. @default absent: one for each web app, by HTTP-01 */
  readonly dns?: {
    /** As lego calls it: "cloudflare". */
    readonly provider: string;
    /** Addresses, with or without a port. */
    readonly resolvers: readonly string[];
  };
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

/**
 * Cloudflare's and Quad9's. A DNS server at home may serve the domain itself, and so hide the
 * provider's records.
 */
const publicResolvers = ["1.1.1.1", "9.9.9.9"];

const resolver = text((value) => {
  const [, v6, v4, port = "53"] = /^(?:\[(.+)\]|([^:]+)):([1-9]\d*)$/.exec(value) ?? [];
  return parseAddress(v6 ?? v4 ?? value) && Number(port) <= 65535
    ? undefined
    : `${shown(value)} is not an IP address, with or without a port; write one like 9.9.9.9`;
});

export const exampleBackend = "http://192.168.1.5:5000";

const backend = text((value) => {
  const form = httpUrl(exampleBackend, { path: true }).safeParse(value).error?.issues[0]?.message;
  if (form !== undefined) return form;
  const [host, { origin, pathname }] = [hostOf(value), new URL(value)];
  if (isLoopback(host) || specialRangeOf(host) !== undefined)
    return `${host} cannot be reached from a pod; write one like ${exampleBackend}`;
  // Pods resolve names differently from hosts, and the web app's own name would cause a routing
  // loop.
  if (parseAddress(host) === undefined)
    return `${host} is not an IP address; write one like ${exampleBackend}`;
  return pathname === "/"
    ? undefined
    : `${shown(value)} has a path, but a route cannot target a path on its backend; write ${origin}`;
}).meta({ examples: [exampleBackend] });

const schema = z
  .strictObject({
    domain: domainName
      .describe("Domain of all web apps. Their host names must resolve to the load balancers.")
      .meta({ examples: ["home.internal"] }),
    certificates: oneOf(["own", "letsencrypt"])
      .describe(
        "Issuer of the [TLS certificates](../guides/certificates.md): the site's own CA, or Let's Encrypt, which uses " +
          "HTTP-01 unless `dnsProvider` is set.",
      )
      .meta({ examples: ["own"] }),
    dnsProvider: text(dnsProviderFault)
      .optional()
      .describe(
        "The domain's DNS provider, by its name in lego, for the DNS-01 challenge. All web apps then share one " +
          "wildcard certificate, and no port has to be open. The provider's variables are the stack secrets `lego:VARIABLE`.",
      )
      .meta({ examples: ["cloudflare"] }),
    dnsResolvers: z
      .array(resolver)
      .min(1, "is empty; write a line like `dnsResolvers: [9.9.9.9]`, or remove the line")
      .optional()
      .describe(
        "Resolvers that lego uses to find the name servers of the `dnsProvider`. Do not list the site's own DNS " +
          "servers.",
      )
      .meta({ default: publicResolvers, examples: [["9.9.9.9"]] }),
    email: email
      .optional()
      .describe(
        "Email address of the ACME account, which need not exist. The default is `hostmaster@DOMAIN`.",
      )
      .meta({ examples: ["me@example.org"] }),
    acme: z
      .strictObject({
        server: httpUrl("https://acme.example.org/directory", { path: true })
          .describe("URL of the ACME directory.")
          .meta({ examples: ["https://acme.example.org/directory"] }),
        authority: certificates
          .optional()
          .describe(
            "PEM certificate of the CA that signed the ACME server's own certificate, if the hosts do not already trust it.",
          ),
      })
      .optional()
      .describe("An ACME certificate authority to use instead of Let's Encrypt."),
    startPage: z
      .boolean()
      .optional()
      .describe(
        "A private page at the `domain` itself, which lists all web apps and offers the site's root certificate. It is " +
          "on by default, unless the site has a `dnsProvider`.",
      )
      .meta({ examples: [false] }),
    pages: named(backend)
      .optional()
      .describe(
        "Ingress routes for web apps outside the cluster: the backend's URL, by subdomain. The certificate of an " +
          "`https://` backend is not verified.",
      )
      .meta({ examples: [{ files: exampleBackend }] }),
    fromInternet: z
      .array(dnsLabel)
      .optional()
      .describe("Entries of `pages` that are public. The others are private.")
      .meta({ examples: [["files"]] }),
    ...accessFields,
  })
  .describe(
    "HTTPS reverse proxy (Traefik) for the releases that have a `page`, and for web apps outside the cluster. It " +
      "uses ports 80 and 443 on the load balancers and on every untainted worker. A request may take 12 hours.",
  );

/**
 * The domain of a site with a `dnsProvider` may have a public website elsewhere.
 * @param web as it is written
 */
export const hasStartPage = (web: {
  readonly startPage?: unknown;
  readonly dnsProvider?: unknown;
}) => Boolean(web.startPage ?? web.dnsProvider === undefined);

export const webSection = section("web", schema.optional(), (web): Web | undefined => {
  if (web === undefined) return undefined;
  const domain = canonical(web.domain);
  const logins = new Map(Object.entries(web.logins ?? {}));
  const pages = Object.entries(web.pages ?? {})
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .map(([name, url]): OutsideWebApp => {
      const from = web.fromInternet?.includes(name) ? "internet" : "home";
      const login = logins.get(name);
      return { name, url: new URL(url).origin, from, ...(login && { login: loginOf(login) }) };
    });
  const authentication = authenticationOf(web);
  const names = {
    domain,
    ...(pages.length > 0 && { pages }),
    ...(hasStartPage(web) && { startPage: true }),
    ...(web.from && { from: web.from }),
    ...(web.homeNetworks && { homeNetworks: web.homeNetworks.map(canonicalNetwork).sort() }),
    ...(web.tunnel !== undefined && { tunnel: web.tunnel }),
    ...(authentication && { authentication }),
  };
  if (web.certificates === "own") return names;
  // Let's Encrypt needs no address, but Debian's lego does not start without one.
  const { email = `hostmaster@${domain}`, acme: { server, authority } = defaults } = web;
  const { dnsProvider, dnsResolvers: resolvers = publicResolvers } = web;
  const dns = dnsProvider !== undefined && { provider: dnsProvider, resolvers };
  return {
    ...names,
    acme: { server, email, ...(authority && { authority }), ...(dns && { dns }) },
  };
});

declare module "#inventory/sections" {
  interface Sections {
    web: typeof webSection;
  }
}
