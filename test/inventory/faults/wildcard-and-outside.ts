import { faultCases } from "../support/cases";

const withWeb = (fields: string) =>
  [
    ["\nreleases:\n", `\nweb: { ${fields}, from: home }\nreleases:\n`],
    ["expose: { port: 80, nodePort: 30080 }", "page: { name: count, service: visits, port: 80 }"],
    ["expose: { port: 443, nodePort: 30443 }", "page: { name: read, service: wiki, port: 80 }"],
  ] as const;

export const cases = faultCases("wildcard and outside", [
  {
    title: "a provider and backends",
    edits: withWeb(
      "domain: example.org, certificates: letsencrypt, dnsProvider: cloudflare, dnsResolvers: ['[fd00::1]:5353', 9.9.9.9], pages: { files: 'http://192.168.1.10:5000/', box: 'https://[fd00::5]' }, fromInternet: [files]",
    ),
    faults: [],
  },
  {
    title: "a misspelt provider, and a resolver by name",
    edits: withWeb(
      "domain: example.org, certificates: letsencrypt, dnsProvider: cloudfare, dnsResolvers: [dns.lan]",
    ),
    faults: [
      "site.yaml:61:56 web.dnsProvider: cloudfare is not one of lego's providers (https://go-acme.github.io/lego/dns/); did you mean cloudflare?",
      "site.yaml:61:95 web.dnsResolvers[0]: dns.lan is not an IP address, with or without a port; write one like 9.9.9.9",
    ],
  },
  {
    title: "a provider for the site's own CA",
    edits: withWeb("domain: example.org, certificates: own, dnsProvider: desec"),
    faults: [
      "site.yaml:61:48 web.dnsProvider: is for `certificates: letsencrypt`; write that, or remove this",
    ],
  },
  {
    title: "a provider for a domain that nobody owns",
    edits: withWeb("domain: home.internal, certificates: letsencrypt, dnsProvider: desec"),
    faults: [
      "site.yaml:61:8 web.domain: home.internal is unknown outside your network, so Let's Encrypt cannot issue certificates for it; write a domain that you own, or `certificates: own` without `dnsProvider`",
    ],
  },
  {
    title: "resolvers without a provider",
    edits: withWeb("domain: example.org, certificates: letsencrypt, dnsResolvers: [9.9.9.9]"),
    faults: ["site.yaml:61:56 web.dnsResolvers: is for a `dnsProvider`; remove this"],
  },
  {
    title: "a backend at 192.168.1.5:5000",
    edits: withWeb(
      "domain: example.org, certificates: own, pages: { files: '192.168.1.5:5000' }, fromInternet: [files]",
    ),
    faults: [
      "site.yaml:61:57 web.pages.files: 192.168.1.5:5000 is not a base URL; write one like http://192.168.1.5:5000",
    ],
  },
  {
    title: "a backend at http://localhost:5000",
    edits: withWeb(
      "domain: example.org, certificates: own, pages: { files: 'http://localhost:5000' }, fromInternet: [files]",
    ),
    faults: [
      "site.yaml:61:57 web.pages.files: localhost cannot be reached from a pod; write one like http://192.168.1.5:5000",
    ],
  },
  {
    title: "a backend at http://nas:5000",
    edits: withWeb(
      "domain: example.org, certificates: own, pages: { files: 'http://nas:5000' }, fromInternet: [files]",
    ),
    faults: [
      "site.yaml:61:57 web.pages.files: nas is not an IP address; write one like http://192.168.1.5:5000",
    ],
  },
  {
    title: "a backend at http://192.168.1.5/admin",
    edits: withWeb(
      "domain: example.org, certificates: own, pages: { files: 'http://192.168.1.5/admin' }, fromInternet: [files]",
    ),
    faults: [
      "site.yaml:61:57 web.pages.files: http://192.168.1.5/admin has a path, but a route cannot target a path on its backend; write http://192.168.1.5",
    ],
  },
  {
    title: "a backend at https://192.168.1.10",
    edits: withWeb(
      "domain: example.org, certificates: own, pages: { files: 'https://192.168.1.10' }, fromInternet: [files]",
    ),
    faults: [
      "site.yaml:61:57 web.pages.files: https://192.168.1.10 is the reverse proxy itself; write one like http://192.168.1.5:5000",
    ],
  },
  {
    title: "a backend called read",
    edits: withWeb("domain: example.org, certificates: own, pages: { read: 'http://192.168.1.5' }"),
    faults: [
      "site.yaml:61:57 web.pages.read: releases.wiki needs the name read for itself; choose another name",
    ],
  },
  {
    title: "a backend called wiki",
    edits: withWeb("domain: example.org, certificates: own, pages: { wiki: 'http://192.168.1.5' }"),
    faults: [
      "site.yaml:61:57 web.pages.wiki: releases.wiki needs the name wiki for itself; choose another name",
    ],
  },
  {
    title: "unknown web apps for the internet",
    edits: withWeb(
      "domain: example.org, certificates: own, pages: { files: 'http://192.168.1.5' }, fromInternet: [fils, read]",
    ),
    faults: [
      "site.yaml:61:103 web.fromInternet[0]: fils is not in web.pages, and a release has its `from` in its `page`; did you mean files?",
      "site.yaml:61:109 web.fromInternet[1]: read is not in web.pages, and a release has its `from` in its `page`; remove this",
    ],
  },
]);
