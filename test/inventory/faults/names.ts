import { faultCases } from "../support/cases";

export const cases = faultCases("names", [
  {
    title: "a host in capitals",
    edits: [["  attic:", "  Attic:"]],
    faults: [
      'site.yaml:30:3 hosts.Attic: "Attic" may have only a-z, digits and inner hyphens; write attic wherever this name appears',
    ],
  },
  {
    title: "a peer with a dot",
    edits: [["  laptop:", "  laptop.lan:"]],
    faults: [
      'site.yaml:38:3 peers."laptop.lan": "laptop.lan" may have only a-z, digits and inner hyphens; write laptop wherever this name appears',
    ],
  },
  {
    title: "a name of 64 letters",
    edits: [["  laptop:", "  xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx:"]],
    faults: [
      'site.yaml:38:3 peers.xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx: "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx" is not a DNS label; use up to 63 letters a-z, digits and - (not at the ends)',
    ],
  },
  {
    title: "a release ending in a hyphen",
    edits: [["  wiki:", "  wiki-:"]],
    faults: [
      'site.yaml:68:3 releases.wiki-: "wiki-" may have only a-z, digits and inner hyphens; write wiki wherever this name appears',
    ],
  },
  {
    title: "a class with a space",
    edits: [
      ["  gate:\n    arch", "  the gate:\n    arch"],
      ["class: gate", "class: the gate"],
    ],
    faults: [
      'site.yaml:4:3 classes."the gate": "the gate" may have only a-z, digits and inner hyphens; write the-gate wherever this name appears',
    ],
  },
  {
    title: "a site with an underscore",
    edits: [["site: home", "site: my_home"]],
    faults: [
      'site.yaml:1:1 site: "my_home" may have only a-z, digits and inner hyphens; write my-home wherever this name appears',
    ],
  },
  {
    title: "a host called localhost",
    edits: [["  attic:", "  localhost:"]],
    faults: [
      "site.yaml:30:3 hosts.localhost: is reserved in every /etc/hosts; choose another name",
    ],
  },
  {
    title: "one name for a host and a peer",
    edits: [["  laptop:", "  nas:"]],
    faults: [
      "site.yaml:38:3 peers.nas: a host has the same name (hosts.nas); rename one of the two",
    ],
  },
  {
    title: "a number for a name",
    edits: [["  laptop:", "  1:"]],
    faults: ["site.yaml:38:3 peers.1: a name of only digits is read as a number; add a letter"],
  },
  {
    title: "a name in two spellings",
    edits: [
      [
        "  laptop:\n    mesh: 10.66.0.100",
        '  a1:\n    mesh: 10.66.0.100\n  "a1":\n    mesh: 10.66.0.101',
      ],
    ],
    faults: ["site.yaml:40:3 peers.a1: is already defined on line 38; keep one of the two"],
  },
  {
    title: "a host called as every machine calls itself in IPv6",
    edits: [["  attic:\n", "  ip6-localhost:\n"]],
    faults: [
      "site.yaml:30:3 hosts.ip6-localhost: is reserved in every /etc/hosts; choose another name",
    ],
  },
  {
    title: "a release with more letters than Helm takes",
    edits: [["  wiki:\n", `  ${"w".repeat(54)}:\n`]],
    faults: [
      "site.yaml:68:3 releases.wwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwww: has 54 characters, but Helm allows only 53; shorten it",
    ],
  },
  {
    title: "a host that is called as another one's containerd",
    edits: [["  attic:\n", "  nas-containerd:\n"]],
    faults: [
      "site.yaml:30:3 hosts.nas-containerd: the containerd of hosts.nas is called nas-containerd too; choose another name",
    ],
  },
  {
    title: "a host whose name YAML 1.1 reads as a boolean",
    edits: [["  nas:\n", "  on:\n"]],
    faults: [
      'site.yaml:18:3 hosts.on: "on" is a boolean, number or date in YAML 1.1, which some tools on the hosts use; choose another name',
    ],
  },
  {
    title: "a host whose name YAML 1.1 reads as a number",
    edits: [["  nas:\n", "  0x1f:\n"]],
    faults: [
      'site.yaml:18:3 hosts.0x1f: "0x1f" is a boolean, number or date in YAML 1.1, which some tools on the hosts use; choose another name',
    ],
  },
  {
    title: "a site whose name YAML 1.1 reads as a date",
    edits: [["site: home", "site: 2026-01-01"]],
    faults: [
      'site.yaml:1:1 site: "2026-01-01" is a boolean, number or date in YAML 1.1, which some tools on the hosts use; choose another name',
    ],
  },
  {
    title: "an invalid router name",
    edits: [["address: 192.168.1.11", "address: 192.168.1.11\n    behind: no"]],
    faults: [
      'site.yaml:21:5 hosts.nas.behind: "no" is a boolean, number or date in YAML 1.1, which some tools on the hosts use; choose another name',
    ],
  },
  {
    title: "a neighbour with the full name of the cluster's API",
    edits: [
      ["peers:\n", "domain: home.internal\nneighbours:\n  api: { address: 192.168.1.5 }\npeers:\n"],
    ],
    faults: [
      "site.yaml:39:3 neighbours.api: api.home.internal is the cluster's API; choose another name",
    ],
  },
  {
    title: "a neighbour with a host's name, one without an address, and an invalid domain",
    edits: [
      [
        "peers:\n",
        "domain: 10.0.0.1\nneighbours:\n  nas: { address: 192.168.1.5 }\n  router: {}\npeers:\n",
      ],
    ],
    faults: [
      "site.yaml:37:1 domain: 10.0.0.1 is not a domain; write one like example.org or home.internal",
      "site.yaml:39:3 neighbours.nas: a host has the same name (hosts.nas); rename one of the two",
      "site.yaml:40:3 neighbours.router.address: is missing; write a line like `address: 192.168.1.5`",
    ],
  },
]);
