import type { Edit } from "../support/base";
import { faultCases } from "../support/cases";

/** One release with a web app, with these fields added to `web` and to its `page`. */
const app = (web: string, page = ""): Edit[] => [
  ["\nreleases:\n", `\nweb: { domain: home.internal, certificates: own${web} }\nreleases:\n`],
  ["expose: { port: 80, nodePort: 30080 }", `page: { name: v, service: v, port: 80${page} }`],
  ["\n    expose: { port: 443, nodePort: 30443 }", ""],
];
const mesh = (...lines: string[]): Edit => [
  "kind: wireguard",
  ["kind: wireguard", ...lines].join("\n  "),
];
const endpoint = "endpoint: home.example.org";
const rented: Edit[] = [
  ["roles: [load-balancer]", "roles: [load-balancer]\n    facing: internet"],
  ["address: 192.168.1.10", "address: 5.9.0.10"],
  ["peers:\n  laptop:\n    mesh: 10.66.0.100\n", ""],
];
const behind = (host: string, router: string): Edit => [
  `  ${host}:\n    class: node\n`,
  `  ${host}:\n    class: node\n    behind: ${router}\n`,
];
const twoHomes: Edit[] = [
  ...rented,
  behind("nas", "home"),
  behind("den", "aunt"),
  ["1.12", "1.11"],
];

export const cases = faultCases("access", [
  {
    title: "a public web app with a login, on a private site",
    edits: [
      ...app(", from: home, users: [me]", ", from: internet, login: { except: [/api] }"),
      mesh(endpoint),
    ],
    faults: [],
  },
  {
    title: "a web app without `from` behind a rented server",
    edits: [...app(""), ...rented],
    faults: [],
  },
  {
    title: "`from: internet` without a way in",
    edits: app(", from: internet", ", from: internet"),
    faults: [
      "site.yaml:61:50 web.from: the internet has no way in, since no load balancer faces it, the router has no public name, and there is no `web.tunnel`; write home, or add `endpoint: home.example.org` to `mesh`",
      "site.yaml:66:44 releases.visits.page.from: the internet has no way in, since no load balancer faces it, the router has no public name, and there is no `web.tunnel`; write home, or add `endpoint: home.example.org` to `mesh`",
    ],
  },
  {
    title: "a login without users",
    edits: app("", ", login: {}"),
    faults: [
      "site.yaml:66:44 releases.visits.page.login: nobody could log in; add `users: [me]` to `web`, or remove this",
    ],
  },
  {
    title: "a login as a switch",
    edits: app(", users: [me]", ", login: true"),
    faults: [
      "site.yaml:66:44 releases.visits.page.login: must be a mapping; write a line like `login: {}`",
    ],
  },
  {
    title: "two kinds of login",
    edits: app(", users: [me], forwardAuth: { url: http://sso.sso.svc/auth }"),
    faults: ["site.yaml:61:63 web.forwardAuth: `users` already checks the logins; remove this"],
  },
  {
    title: "exempt paths that are no part of the route",
    edits: app(", users: [me]", ", path: /a, login: { except: [/a, /ab, /a/b] }"),
    faults: [
      "site.yaml:66:72 releases.visits.page.login.except[0]: /a is the whole web app; write one like /a/api",
      "site.yaml:66:76 releases.visits.page.login.except[1]: /ab is not below the route's path /a; write one like /a/api",
    ],
  },
  {
    title: "a login for a name that is not in `pages`",
    edits: app(", users: [me], pages: { files: http://10.0.0.5 }, logins: { file: {} }"),
    faults: [
      "site.yaml:61:108 web.logins.file: file is not in web.pages, and a release has its `login` in its `page`; rename it to files",
    ],
  },
  {
    title: "a private address as the endpoint",
    edits: [mesh("endpoint: 192.168.1.1")],
    faults: [
      "site.yaml:43:3 mesh.endpoint: 192.168.1.1 is not a public name or address; write one like home.example.org",
    ],
  },
  {
    title: "what needs an endpoint, without one",
    edits: [mesh("dynamicDns: { provider: duckdns }")],
    faults: [
      "site.yaml:43:3 mesh.dynamicDns: needs the router's public name; add `endpoint: home.example.org` to `mesh`, or remove this",
    ],
  },
  {
    title: "an unknown host for the endpoint",
    edits: [mesh(endpoint, "endpointHost: nass")],
    faults: ["site.yaml:44:3 mesh.endpointHost: no host at home is called nass; did you mean nas?"],
  },
  {
    title: "dynamic DNS for an address",
    edits: [mesh("endpoint: 5.9.0.1", "dynamicDns: { provider: duckdns }")],
    faults: [
      "site.yaml:43:3 mesh.endpoint: 5.9.0.1 is an address, but `dynamicDns` keeps a name current; write one like home.example.org",
    ],
  },
  {
    title: "dynamic DNS without TLS",
    edits: [
      mesh(endpoint, "dynamicDns: { provider: http://dns.example.org/nic/update, username: me }"),
    ],
    faults: [
      "site.yaml:44:17 mesh.dynamicDns.provider: http://dns.example.org/nic/update is neither cloudflare, duckdns nor an https:// URL; write one like https://dynupdate.no-ip.com/nic/update",
    ],
  },
  {
    title: "Cloudflare without its zone",
    edits: [mesh(endpoint, "dynamicDns: { provider: cloudflare }")],
    faults: [
      "site.yaml:44:3 mesh.dynamicDns.username: is missing; write a line like `username: example.org`, with the name of the zone",
    ],
  },
  {
    title: "a token of Duck DNS as the user name",
    edits: [mesh(endpoint, "dynamicDns: { provider: duckdns, username: a7c4d0ad }")],
    faults: [
      "site.yaml:44:36 mesh.dynamicDns.username: Duck DNS has only a token, which is the stack secret `dynamicDnsPassword`; remove this",
    ],
  },
  {
    title: "two private networks beside a rented server, and no `behind`",
    edits: [...rented, ["192.168.1.13", "192.168.178.13"]],
    faults: [],
    warnings: [
      "site.yaml:21:5 hosts.nas.address: 192.168.1.11 is a private address, which hosts behind the router of another home cannot reach; add your name for this host's router, like `behind: home`",
      "site.yaml:27:5 hosts.den.address: 192.168.1.12 is a private address, which hosts behind the router of another home cannot reach; add your name for this host's router, like `behind: home`",
      "site.yaml:33:5 hosts.attic.address: 192.168.178.13 is a private address, which hosts behind the router of another home cannot reach; add your name for this host's router, like `behind: home`",
    ],
  },
  {
    title: "one private address behind two routers",
    edits: [...twoHomes, behind("attic", "aunt")],
    faults: [
      "site.yaml:29:5 hosts.den.address: 192.168.1.11 port 22 is already used by hosts.nas, so SSH would reach only one of them; write `jump: attic` if SSH reaches that host, or write a line like `ssh: cabin.example.org`, with an address that the workstation reaches",
    ],
  },
  {
    title: "one private address behind two routers, and no other host there",
    edits: [...twoHomes, behind("attic", "home")],
    faults: [
      "site.yaml:29:5 hosts.den.address: 192.168.1.11 port 22 is already used by hosts.nas, so SSH would reach only one of them, and no other host behind this router could be its `jump`; write a line like `ssh: cabin.example.org`, with an address that the workstation reaches",
    ],
  },
]);
