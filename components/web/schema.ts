import { z } from "zod";
import { canonical, isLoopback, parseAddress, specialRangeOf } from "../../inventory/network";
import { shown } from "../../inventory/one-line";
import {
  dnsLabel,
  domainName,
  hostOf,
  httpUrl,
  named,
  text,
  word,
} from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { suggest } from "../../inventory/suggest";
import { dnsProviders, providersManual } from "./dns-providers";

export interface Web {
  /** "home.internal" */
  readonly domain: string;
  /** Who certifies the pages. @default absent: the site's own authority */
  readonly acme?: Acme;
  /** In name order. @default absent: none */
  readonly pages?: readonly OutsidePage[];
}

/** The page of a program outside the cluster. */
export interface OutsidePage {
  /** A label below the domain: "files". */
  readonly name: string;
  /** Where the program answers: "http://192.168.1.5:5000". */
  readonly url: string;
  /** Who may visit it. */
  readonly from: "home" | "internet";
}

/** A certificate authority that speaks ACME. */
export interface Acme {
  /** URL of its directory. */
  readonly server: string;
  /** Under which it knows the site. */
  readonly email: string;
  /** Certificates that the server itself is trusted by, PEM. @default absent: the usual authorities */
  readonly authority?: string;
  /** For one wildcard certificate by DNS-01. @default absent: one for each page, by HTTP-01 */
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

const provider = text((value) => {
  if (dnsProviders.includes(value)) return undefined;
  const meant = suggest(value, dnsProviders);
  const advice = meant === undefined ? "write one like cloudflare" : `did you mean ${meant}?`;
  return `${shown(value)} is none of lego's providers (${providersManual}); ${advice}`;
});

/** Cloudflare's and Quad9's. A server at home may answer for the domain by itself, and hide the provider's. */
const publicResolvers = ["1.1.1.1", "9.9.9.9"];

const resolver = text((value) => {
  const [, v6, v4, port = "53"] = /^(?:\[(.+)\]|([^:]+)):([1-9]\d*)$/.exec(value) ?? [];
  return parseAddress(v6 ?? v4 ?? value) && Number(port) <= 65535
    ? undefined
    : `${shown(value)} is not an IP address, with or without a port; write one like 9.9.9.9`;
});

export const exampleProgram = "http://192.168.1.5:5000";

const program = text((value) => {
  const form = httpUrl(exampleProgram, { path: true }).safeParse(value).error?.issues[0]?.message;
  if (form !== undefined) return form;
  const [host, { origin, pathname }] = [hostOf(value), new URL(value)];
  if (isLoopback(host) || specialRangeOf(host) !== undefined)
    return `${host} cannot be reached from a pod; write one like ${exampleProgram}`;
  // Pods know other names than hosts do, and the page's own would lead in a circle.
  if (parseAddress(host) === undefined)
    return `${host} is not an IP address; write one like ${exampleProgram}`;
  return pathname === "/"
    ? undefined
    : `${shown(value)} has a path, but a page leads to the whole program; write ${origin}`;
}).meta({ examples: [exampleProgram] });

const words = z
  .strictObject({
    domain: domainName
      .describe("Domain of all pages. Its names have to lead to the load balancers.")
      .meta({ examples: ["home.internal"] }),
    certificates: word(["own", "letsencrypt"])
      .describe(
        "Who certifies the pages. `own`: an authority of the site, whose root certificate is the stack output `webAuthority`. `letsencrypt`: Let's Encrypt, which visits each page's name on port 80 from the internet, unless there is a `dnsProvider`.",
      )
      .meta({ examples: ["own"] }),
    dnsProvider: provider
      .optional()
      .describe(
        "Who keeps the domain's DNS, as lego calls it. All pages then share one wildcard certificate, which needs no open port. The provider's variables are secrets of the stack: `pulumi config set --secret lego:VARIABLE`.",
      )
      .meta({ examples: ["cloudflare"] }),
    dnsResolvers: z
      .array(resolver)
      .min(1, "is empty; write a line like `dnsResolvers: [9.9.9.9]`, or remove the line")
      .optional()
      .describe(
        "DNS servers through which lego finds those of the `dnsProvider`. Not the site's own.",
      )
      .meta({ default: publicResolvers, examples: [["9.9.9.9"]] }),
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
    pages: named(program)
      .optional()
      .describe(
        "Pages for programs outside the cluster: the first part of each name, and where its program answers. With `https://`, any certificate of the program is accepted.",
      )
      .meta({ examples: [{ files: exampleProgram }] }),
    fromInternet: z
      .array(dnsLabel)
      .optional()
      .describe(
        "Those of `pages` that anybody may visit. The others are for the home and the mesh.",
      )
      .meta({ examples: [["files"]] }),
  })
  .describe(
    "HTTPS for the releases that have a `page`, and for programs outside the cluster. It takes ports 80 and 443 of the load balancers and of every worker.",
  );

export const webSection = section(words.optional(), (web): Web | undefined => {
  if (web === undefined) return undefined;
  const domain = canonical(web.domain);
  const pages = Object.entries(web.pages ?? {})
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, url]): OutsidePage => {
      const from = web.fromInternet?.includes(name) ? "internet" : "home";
      return { name, url: new URL(url).origin, from };
    });
  const names = { domain, ...(pages.length > 0 && { pages }) };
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
