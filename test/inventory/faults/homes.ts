import { type Edit, edited, hostKey } from "../support/base";
import { faultCases } from "../support/cases";

const bare = `site: hut
defaults: 2027
classes: { box: { architecture: arm64, roles: [] } }
hosts:
  one: { class: box, address: 192.168.7.2, mesh: 10.1.0.2, hostKey: ${hostKey("A")} }
mesh: { kind: wireguard, network: 10.1.0.0/24 }
`;

const cluster = `${edited([["[]", "[control-plane, worker]"]], bare)}kubernetes: { version: v1.36.2, containerd: 2.2.0, parallelReleases: 2 }\n`;

/** One more host. */
const host = (name: string, n: number, fields = `address: 192.168.7.${n}`): Edit => [
  "\nmesh:",
  `\n  ${name}: { class: box, ${fields}, mesh: 10.1.0.${n}, hostKey: ${hostKey(String(n))} }\nmesh:`,
];

const woken = (name: string, n: number, mac: string) =>
  host(
    name,
    n,
    `address: 192.168.7.${n}, power: { kind: wake-on-lan, address: 192.168.7.255, mac: ${mac} }`,
  );

const away = host("aunt", 3, "address: 192.168.178.3, behind: aunt");
const web = "web: { domain: hut.internal, certificates: own }\n";
const exposed = (expose: string) => `releases: { app: { chart: charts/app, expose: ${expose} } }\n`;
const alerting = (url: string) =>
  `${edited([["[]", "[monitoring]"]], bare)}monitoring: { alerts: { webhook: "${url}" } }\n`;

export const cases = faultCases("small homes, as people first write them", [
  {
    title: "a title above a comment",
    text: `Our hut\n# since May\n${bare}`,
    faults: [
      'site.yaml:3:1: not valid YAML: Unexpected scalar token in YAML stream: "site"; check the indentation, quotes and brackets of this line and those above it',
    ],
  },
  {
    title: "a title right above the first key",
    text: `# since May\nOur hut\n${bare}`,
    faults: [
      "site.yaml:2:1: this line is not `name: value`; write a colon and a plain space after a name, or # before a comment",
    ],
  },
  {
    title: "no classes",
    text: bare.replace(/classes.*\n|class: box, /g, ""),
    faults: [
      "site.yaml:1:1 classes: is missing, but every host needs a class; write a line like `classes: { node: { architecture: amd64 } }`",
      "site.yaml:4:3 hosts.one.class: is missing; write a line like `class: node`",
    ],
  },
  {
    title: "a host without class and mesh address",
    text: bare.replace(/class: box, |mesh: 10.1.0.2, /g, ""),
    faults: [
      "site.yaml:5:3 hosts.one.class: is missing; write a line like `class: node`",
      "site.yaml:5:3 hosts.one.mesh: is missing; write a line like `mesh: 10.66.0.11`",
    ],
  },
  {
    title: "another key for the address",
    text: edited([["address:", "ip:"]], bare),
    faults: [
      "site.yaml:5:3 hosts.one.address: is missing; write a line like `address: 192.168.1.11`",
      "site.yaml:5:22 hosts.one.ip: is unknown here; check its indentation, or remove it (known here: address, architecture, behind, class, disks, facing, hostKey, jump, labels, mesh, packages, port, power, roles, ssh, state, taints, user)",
    ],
  },
  {
    title: "a role without brackets, between braces",
    text: edited([["[]", "worker"]], bare),
    faults: [
      "site.yaml:3:40 classes.box.roles: must be a list; write a line like `roles: [ control-plane, worker ]`",
    ],
  },
  {
    title: "names as on their stickers",
    text: edited([host("NUC2", 3), host("old_nas", 4), host("One", 5)], bare),
    faults: [
      'site.yaml:6:3 hosts.NUC2: "NUC2" may have only a-z, digits and inner hyphens; write nuc2 wherever this name appears',
      'site.yaml:7:3 hosts.old_nas: "old_nas" may have only a-z, digits and inner hyphens; write old-nas wherever this name appears',
      'site.yaml:8:3 hosts.One: "One" is not a DNS label; use up to 63 letters a-z, digits and - (not at the ends)',
    ],
  },
  {
    title: "MAC addresses as Windows and switches show them",
    text: edited([woken("two", 3, "8C-EC-4B-00-1A-30"), woken("three", 4, "8cec.4b00.1a31")], bare),
    faults: [
      "site.yaml:6:96 hosts.two.power.mac: 8C-EC-4B-00-1A-30 needs colons between its pairs of digits; write 8C:EC:4B:00:1A:30",
      "site.yaml:7:98 hosts.three.power.mac: 8cec.4b00.1a31 needs colons between its pairs of digits; write 8c:ec:4b:00:1a:31",
    ],
  },
  {
    title: "monitoring on the only host",
    text: `${cluster}monitoring: {}\n`,
    faults: [
      "site.yaml:8:1 monitoring: no host has the role monitoring; give it to one, preferably outside the cluster that it monitors: write `roles: [control-plane, worker, monitoring]` in classes.box",
    ],
  },
  {
    title: "monitoring where hosts share a class, and one repeats its roles",
    text: `${edited([host("alpha", 3, "address: alpha.lan, roles: []")], bare)}monitoring: {}\n`,
    faults: [
      "site.yaml:8:1 monitoring: no host has the role monitoring; give it to one, preferably outside the cluster that it monitors: write `roles: [monitoring]` in a copy of classes.box for alpha alone and in hosts.alpha",
    ],
  },
  {
    title: "a web server's port beside web apps, without a balancer",
    text: cluster + web + exposed("{ port: 80, nodePort: 30080 }"),
    faults: [
      "site.yaml:9:39 releases.app.expose: `web` takes ports 80 and 443; write `page: { name: app, service: app, port: 80 }` instead, with name and port of its Service",
    ],
  },
  {
    title: "web apps without a cluster",
    text: bare + web,
    faults: [
      "site.yaml:7:1 web: the reverse proxy needs a cluster, and this site has none; add `kubernetes: { version: v1.36.8, containerd: 2.3.9 }` and write `roles: [control-plane, worker]` in classes.box, or remove this",
    ],
  },
  {
    title: "backups to a neighbour",
    text: `${bare}neighbours: { nas: { address: 192.168.7.5 } }\nbackups: { to: "nas:/vault" }\n`,
    faults: [
      "site.yaml:8:12 backups.to: nas is a neighbour, which Croft does not manage; write ssh://USER@192.168.7.5/vault, with your user on that machine, which needs Borg, and its public key as `hostKey`",
    ],
  },
  {
    title: "backups to a machine that the site does not know",
    text: `${bare}backups: { to: "nas.lan:/vault" }\n`,
    faults: [
      "site.yaml:7:12 backups.to: nas.lan is not a managed host; write ssh://USER@nas.lan/vault, with your user on that machine, which needs Borg, and its public key as `hostKey`",
    ],
  },
  {
    title: "backups to a folder, and no host called nas",
    text: `${bare}backups: { to: /mnt/usb }\n`,
    faults: [
      "site.yaml:7:12 backups.to: /mnt/usb is not on a shared filesystem; write which host has it, like one:/mnt/usb",
    ],
  },
  {
    title: "alerts to Discord",
    text: alerting("https://discord.com/api/webhooks/7/token"),
    faults: [],
    warnings: [
      "site.yaml:7:25 monitoring.alerts.webhook: Discord does not accept Alertmanager's JSON, so no alert would be delivered; remove this, and write `discord: true` in its place",
    ],
  },
  {
    title: "alerts to Pushover",
    text: alerting("https://api.pushover.net/1/messages.json"),
    faults: [],
    warnings: [
      "site.yaml:7:25 monitoring.alerts.webhook: Pushover does not accept Alertmanager's JSON, so no alert would be delivered; write the URL of a service that does, like https://ntfy.example.org/home?template=alertmanager",
    ],
  },
  {
    title: "alerts to a bridge of one's own",
    text: alerting("http://bridge.lan/discord.com"),
    faults: [],
  },
  {
    title: "two homes, of which one names its router",
    text: edited([away], bare),
    faults: [],
    warnings: [
      "site.yaml:5:22 hosts.one.address: 192.168.7.2 is a private address, which hosts behind the router of another home cannot reach; forward WireGuard's port to one, and write its router's public name as `address`, and the present address as `ssh`, or write `behind: aunt` if it is in that home too",
    ],
  },
  {
    title: "two homes and a rented server",
    text: edited([away, host("edge", 4, "address: edge.example.org")], bare),
    faults: [],
    warnings: [
      "site.yaml:5:22 hosts.one.address: 192.168.7.2 is a private address, which hosts behind the router of another home cannot reach; add your name for this host's router, like `behind: home`",
    ],
  },
  {
    title: "two homes, of which one has an address of Tailscale",
    text: edited([away, ["192.168.7.2", "100.64.0.2"]], bare),
    faults: [],
  },
]);
