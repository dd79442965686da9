import type { Edit } from "../support/base";
import { faultCases } from "../support/cases";

const web = "\nweb: { domain: home.internal, certificates: own, from: home }\nreleases:\n";
const encrypted = "certificates: letsencrypt, email: me@example.org";
const pages = [
  ["\nreleases:\n", web],
  ["expose: { port: 80, nodePort: 30080 }", "page: { name: wiki, service: visits, port: 80 }"],
  ["expose: { port: 443, nodePort: 30443 }", "page: { name: read, service: wiki, port: 80 }"],
] as const;

/** With these entries as the `page` of the release wiki. */
const listed = (...entries: string[]): Edit[] => [
  ...pages.slice(0, 2),
  [pages[2][0], ["page:", ...entries].join("\n      - ")],
];

export const cases = faultCases("web", [
  { title: "two web apps", edits: pages, faults: [] },
  {
    title: "two web apps with one name",
    edits: [...pages, ["name: read", "name: wiki"]],
    faults: [
      "site.yaml:71:13 releases.wiki.page.name: wiki is already used by releases.visits; write another, or add a line like `path: /wiki`",
    ],
  },
  {
    title: "several routes of a release, and one name in two releases",
    edits: listed(
      "{ name: read, service: a, port: 80 }",
      "{ name: wiki, path: /a, service: a, port: 80 }",
    ),
    faults: [],
  },
  {
    title: "one name and path twice",
    edits: listed(
      "{ name: read, path: /a, service: a, port: 80 }",
      "{ name: read, path: /a, service: b, port: 80 }",
      "{ name: wiki, path: /, service: a, port: 80 }",
    ),
    faults: [
      "site.yaml:73:23 releases.wiki.page[1].path: /a of read is already used by releases.wiki.page[0]; write another, like /a/v2",
      "site.yaml:74:11 releases.wiki.page[2].name: wiki is already used by releases.visits; write another, or add a line like `path: /wiki`",
    ],
  },
  {
    title: "paths that are no prefixes, which do not count as the same path",
    edits: listed(
      "{ name: wiki, path: api/*, service: a, port: 80 }",
      "{ name: wiki, path: /a/../b, service: a, port: 80 }",
    ),
    faults: [
      "site.yaml:72:23 releases.wiki.page[0].path: api/* is not a path prefix; write /api",
      "site.yaml:73:23 releases.wiki.page[1].path: /a/../b is not a path prefix; write one like /api, with letters, digits and . _ ~ @ + : - between the slashes",
    ],
  },
  {
    title: "a chart's second route without a Service",
    edits: listed("{ name: read, service: a, port: 80 }", "{ name: edit, port: 80 }"),
    faults: [
      "site.yaml:73:9 releases.wiki.page[1].service: is missing; write a line like `service: wiki`",
    ],
  },
  {
    title: "a route and a port that lead to an init container",
    edits: [
      ...pages,
      [
        "chart: charts/wiki-1.0.tgz",
        "programs: { app: { image: a:1, ports: [25] }, wiki: { image: a:1, runBefore: app } }\n    expose: { port: 25 }",
      ],
    ],
    faults: [
      "site.yaml:71:15 releases.wiki.expose.port: wiki has `runBefore`, so it serves nothing; write one like `service: app`",
      "site.yaml:72:25 releases.wiki.page.service: wiki has `runBefore`, so it serves nothing; write app",
    ],
  },
  {
    title: "web apps on a site without `web`",
    edits: pages.slice(1),
    faults: [
      "site.yaml:65:5 releases.visits.page: there is no `web` section, which this needs; add one like `web: { domain: home.internal, certificates: own }`",
      "site.yaml:70:5 releases.wiki.page: there is no `web` section, which this needs; add one like `web: { domain: home.internal, certificates: own }`",
    ],
  },
  {
    title: "ports of the balancers beside `web`",
    edits: [
      pages[0],
      [
        "chart: charts/wiki-1.0.tgz",
        "chart: charts/wiki-1.0.tgz\n    page: { name: wiki, service: wiki, port: 80 }",
      ],
    ],
    faults: [
      "site.yaml:66:5 releases.visits.expose: `web` takes ports 80 and 443; write `page: { name: visits, service: visits, port: 80 }` instead, with name and port of its Service",
      "site.yaml:72:5 releases.wiki.expose: `web` takes ports 80 and 443; remove this, since the release has a `page`",
    ],
  },
  {
    title: "a domain that is an address, and certificates of somebody unknown",
    edits: [
      ...pages,
      ["domain: home.internal", "domain: 192.168.1.10"],
      ["certificates: own", "certificates: somebody"],
    ],
    faults: [
      "site.yaml:61:8 web.domain: 192.168.1.10 is not a domain; write one like example.org or home.internal",
      'site.yaml:61:30 web.certificates: "somebody" is unknown; write one of letsencrypt, own',
    ],
  },
  {
    title: "Let's Encrypt",
    edits: [...pages, ["home.internal, certificates: own", `example.org, ${encrypted}`]],
    faults: [],
  },
  {
    title: "Let's Encrypt without an email address",
    edits: [
      ...pages,
      ["home.internal, certificates: own", "example.org, certificates: letsencrypt"],
    ],
    faults: [],
  },
  {
    title: "Let's Encrypt for names that it cannot find",
    edits: [...pages, ["certificates: own", "certificates: letsencrypt"]],
    faults: [
      "site.yaml:61:8 web.domain: home.internal is unknown outside your network, so Let's Encrypt cannot issue certificates for it; write a domain that you own, or `certificates: own`",
    ],
  },
  {
    title: "another ACME server, with invalid values",
    edits: [
      ...pages,
      [
        "certificates: own",
        "certificates: letsencrypt, email: me, acme: { server: acme.home.internal, authority: home.pem }",
      ],
    ],
    faults: [
      "site.yaml:61:58 web.email: me is not an email address; write one like me@example.org",
      "site.yaml:61:77 web.acme.server: acme.home.internal is not a base URL; write one like https://acme.example.org/directory",
      "site.yaml:61:105 web.acme.authority: is not a certificate; write its PEM text, from -----BEGIN CERTIFICATE----- on",
    ],
  },
  {
    title: "an email address for the site's own CA",
    edits: [...pages, ["certificates: own", "certificates: own, email: me@example.org"]],
    faults: ["site.yaml:61:50 web.email: is for `certificates: letsencrypt`; remove this"],
  },
  {
    title: "a domain with a scheme",
    edits: [...pages, ["domain: home.internal", "domain: https://home.internal"]],
    faults: [
      "site.yaml:61:8 web.domain: https://home.internal is not a domain; write one like example.org or home.internal",
    ],
  },
  {
    title: "SSH on a port of the web apps",
    edits: [...pages, ["    roles: [load-balancer]", "    roles: [load-balancer]\n    port: 443"]],
    faults: ["site.yaml:7:5 classes.gate.port: 443 is taken by web on gw; write another"],
  },
]);
