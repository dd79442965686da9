import { faultCases } from "../support/cases";

const site = (releases: string, kubernetes = "") => `site: home
defaults: 2027
classes:
  box: { architecture: amd64, roles: [control-plane, worker] }
hosts:
  solo:
    class: box
    address: 192.168.1.11
    mesh: 10.66.0.11
    hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHNvbG8AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
mesh: { kind: wireguard, network: 10.66.0.0/24 }
kubernetes: { version: v1.36.8, containerd: 2.2.0, parallelReleases: 2, serviceAddresses: [192.168.1.240-192.168.1.250]${kubernetes} }
releases:
  broker: { chart: charts/visits, address: 192.168.1.241 }
  db: { image: "docker.io/library/mariadb:11.8", ports: [3306], address: 192.168.1.242 }
${releases}
`;

const blog = (more: string) => `  blog:
    image: docker.io/library/ghost:6.0.0
    ports: [2368]
    expose: { port: 2368, from: internet }
    ${more}`;

const wiki = (more: string) => `  wiki: { image: "docker.io/library/ghost:6.0.0", ${more} }`;

export const cases = faultCases("network policies", [
  {
    title: "every kind of exception",
    text: site(
      blog(
        "networkPolicy: { from: [broker, db], to: [broker, 192.168.1.5, 10.1.0.0/16, fd00::5] }",
      ),
    ),
    faults: [],
  },
  {
    title: "clients that are no other release",
    text: site(blog("networkPolicy: { from: [brokr, blog] }")),
    faults: [
      "site.yaml:20:29 releases.blog.networkPolicy.from[0]: brokr is not a release; did you mean broker?",
      "site.yaml:20:36 releases.blog.networkPolicy.from[1]: is this release itself; remove it",
    ],
  },
  {
    title: "a release from images as a destination",
    text: site(blog("networkPolicy: { to: [db] }")),
    faults: [
      "site.yaml:20:27 releases.blog.networkPolicy.to[0]: db is a release from images, which names its clients itself; remove it, and add blog to releases.db.networkPolicy.from",
    ],
  },
  {
    title: "the addresses of releases as destinations",
    text: site(blog("networkPolicy: { to: [192.168.1.241, 192.168.1.242] }")),
    faults: [
      "site.yaml:20:27 releases.blog.networkPolicy.to[0]: 192.168.1.241 leads to the pods of broker, which a policy knows only by name; write broker",
      "site.yaml:20:42 releases.blog.networkPolicy.to[1]: 192.168.1.242 leads to the pods of db, which a policy knows only by name; remove it, and add blog to releases.db.networkPolicy.from",
    ],
  },
  {
    title: "a host name, and an address with a prefix, as destinations",
    text: site(blog("networkPolicy: { to: [nas.lan, 192.168.1.5/24] }")),
    faults: [
      "site.yaml:20:27 releases.blog.networkPolicy.to[0]: nas.lan is not a network; write an address and a prefix length, like 192.168.1.5/32",
      "site.yaml:20:36 releases.blog.networkPolicy.to[1]: 192.168.1.5/24 is an address inside a network; write the network itself, 192.168.1.0/24",
    ],
  },
  {
    title: "the home as a destination",
    text: site(blog("networkPolicy: { to: [home] }")),
    faults: [
      "site.yaml:20:27 releases.blog.networkPolicy.to[0]: home is not a release; write `networkPolicy: { toHome: true }` in releases.blog",
    ],
  },
  {
    title: "exceptions for a chart",
    text: site(
      "  shop: { chart: charts/visits, networkPolicy: { from: [db] } }",
      ", chartPolicies: false",
    ),
    faults: [
      "site.yaml:16:33 releases.shop.networkPolicy: has no effect on a chart; remove `chartPolicies: false` from `kubernetes`, or remove this",
    ],
  },
  {
    title: "exceptions without the option",
    text: site(blog("networkPolicy: { from: [db] }"), ", networkPolicies: false"),
    faults: [],
    warnings: [
      "site.yaml:20:5 releases.blog.networkPolicy: has no effect, since no release is isolated; remove `networkPolicies: false` from `kubernetes`, or remove this",
    ],
  },
  {
    title: "a tunnel without the policies",
    text: site(
      '  cf: { image: "cloudflare/cloudflared:1" }\nweb: { domain: home.internal, certificates: own, tunnel: cf }',
      ", networkPolicies: false",
    ),
    faults: [
      "site.yaml:17:50 web.tunnel: nothing would keep cf from the private web apps; remove `networkPolicies: false` from `kubernetes`",
    ],
  },
  {
    title: "destinations of a private release",
    text: site(wiki("networkPolicy: { to: [192.168.1.5] }")),
    faults: [],
    warnings: [
      "site.yaml:16:68 releases.wiki.networkPolicy.to: has no effect, since a release that is not public may connect to anything; remove this",
    ],
  },
  {
    title: "a public release in its node's network",
    text: site(blog("network: host")),
    faults: [],
    warnings: [
      "site.yaml:20:5 releases.blog.network: no policy applies in a node's network, so this public release reaches the whole home network; remove this, or write `networkPolicy: { toHome: true }` in releases.blog",
    ],
  },
]);
