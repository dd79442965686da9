import { faultCases } from "../support/cases";

export const cases = faultCases("addresses", [
  {
    title: "an invalid address",
    edits: [["192.168.1.10", "192.168.1.256"]],
    faults: [
      "site.yaml:15:5 hosts.gw.address: 192.168.1.256 is neither an IP address nor a host name; write one like 192.168.1.11 or nas.lan",
    ],
  },
  ...[
    [
      "a prefix length",
      "192.168.1.10/24",
      "neither an IP address nor a host name; write only 192.168.1.10",
    ],
    [
      "a port",
      "192.168.1.10:2222",
      "more than an address; write address: 192.168.1.10 and port: 2222",
    ],
    ["a user", "pi@nas.lan", "more than an address; write address: nas.lan and user: pi"],
    ["brackets", "'[fd00::2]'", "more than an address; write address: fd00::2"],
  ].map(([what = "", written = "", reason = ""]) => ({
    title: `an address with ${what}`,
    edits: [["address: 192.168.1.10\n", `address: ${written}\n`]] as const,
    faults: [`site.yaml:15:5 hosts.gw.address: ${written.replaceAll("'", "")} is ${reason}`],
  })),
  {
    title: "an octal address",
    edits: [["mesh: 10.66.0.10\n", "mesh: 10.66.0.010\n"]],
    faults: [
      "site.yaml:16:5 hosts.gw.mesh: 10.66.0.010 is not an IP address; write one like 10.66.0.1",
    ],
  },
  {
    title: "a name in the mesh",
    edits: [["mesh: 10.66.0.10\n", "mesh: gw.lan\n"]],
    faults: ["site.yaml:16:5 hosts.gw.mesh: gw.lan is not an IP address; write one like 10.66.0.1"],
  },
  {
    title: "an address with a prefix",
    edits: [["mesh: 10.66.0.10\n", "mesh: 10.66.0.10/24\n"]],
    faults: [
      "site.yaml:16:5 hosts.gw.mesh: 10.66.0.10/24 is not an IP address; write only 10.66.0.10",
    ],
  },
  {
    title: "two hosts with one address",
    edits: [["192.168.1.12", "192.168.1.11"]],
    faults: [
      "site.yaml:26:5 hosts.den.address: 192.168.1.11 port 22 is already used by hosts.nas; write this host's own address",
    ],
  },
  {
    title: "two hosts with one name for an address",
    edits: [
      ["address: 192.168.1.11", "address: NAS.lan"],
      ["address: 192.168.1.12", "address: nas.lan"],
    ],
    faults: [
      "site.yaml:26:5 hosts.den.address: nas.lan port 22 is already used by hosts.nas; write this host's own address",
    ],
  },
  {
    title: "two hosts with one IPv6 address in two spellings",
    edits: [
      ["address: 192.168.1.11", 'address: "fd00::1"'],
      ["address: 192.168.1.12", "address: fd00:0:0:0:0:0:0:1"],
    ],
    faults: [
      "site.yaml:26:5 hosts.den.address: fd00:0:0:0:0:0:0:1 port 22 is already used by hosts.nas; write this host's own address",
    ],
  },
  {
    title: "two hosts with one mesh address",
    edits: [["10.66.0.12", "10.66.0.11"]],
    faults: [
      "site.yaml:27:5 hosts.den.mesh: 10.66.0.11 is already used by hosts.nas; write a free address in 10.66.0.0/24",
    ],
  },
  {
    title: "a peer with a host's mesh address",
    edits: [["10.66.0.100", "10.66.0.10"]],
    faults: [
      "site.yaml:39:5 peers.laptop.mesh: 10.66.0.10 is already used by hosts.gw; write a free address in 10.66.0.0/24",
    ],
  },
  {
    title: "a mesh address from elsewhere",
    edits: [["10.66.0.100", "10.67.0.100"]],
    faults: [
      "site.yaml:39:5 peers.laptop.mesh: 10.67.0.100 is not in the mesh network; write a free address in 10.66.0.0/24",
    ],
  },
  {
    title: "the network's own address",
    edits: [["10.66.0.100", "10.66.0.0"]],
    faults: [
      "site.yaml:39:5 peers.laptop.mesh: 10.66.0.0 is the mesh's network address; write a free address in 10.66.0.0/24",
    ],
  },
  {
    title: "the broadcast address",
    edits: [["10.66.0.100", "10.66.0.255"]],
    faults: [
      "site.yaml:39:5 peers.laptop.mesh: 10.66.0.255 is the mesh's broadcast address; write a free address in 10.66.0.0/24",
    ],
  },
  {
    title: "an IPv6 address in an IPv4 mesh",
    edits: [["mesh: 10.66.0.100", "mesh: fd66::100"]],
    faults: [
      "site.yaml:39:5 peers.laptop.mesh: fd66::100 is not in the mesh network; write a free address in 10.66.0.0/24",
    ],
  },
  {
    title: "a loopback address",
    edits: [["address: 192.168.1.12", "address: 127.0.0.1"]],
    faults: [
      "site.yaml:26:5 hosts.den.address: 127.0.0.1 points every host to itself, so the others cannot reach this one; write its address on the local network",
    ],
  },
  {
    title: "a loopback name",
    edits: [["address: 192.168.1.12", "address: localhost"]],
    faults: [
      "site.yaml:26:5 hosts.den.address: localhost points every host to itself, so the others cannot reach this one; write its address on the local network",
    ],
  },
  {
    title: "IPv6 loopback names",
    edits: [
      ["address: 192.168.1.12", "address: ip6-localhost"],
      ["address: 192.168.1.13", "address: localhost6"],
    ],
    faults: [
      "site.yaml:26:5 hosts.den.address: ip6-localhost points every host to itself, so the others cannot reach this one; write its address on the local network",
      "site.yaml:32:5 hosts.attic.address: localhost6 points every host to itself, so the others cannot reach this one; write its address on the local network",
    ],
  },
  {
    title: "the end of a tunnel that another host behind the same router would connect to",
    edits: [
      ["address: 192.168.1.12", "address: 127.0.0.1\n    behind: home"],
      ["  nas:\n    class: node\n", "  nas:\n    class: node\n    behind: home\n"],
    ],
    faults: [
      "site.yaml:27:5 hosts.den.address: 127.0.0.1 points every host to itself, so the others cannot reach this one; write its address on the local network",
    ],
  },
  {
    title: "a multicast address",
    edits: [["address: 192.168.1.12", "address: 224.0.0.5"]],
    faults: [
      "site.yaml:26:5 hosts.den.address: 224.0.0.5 is in 224.0.0.0/4 (multicast addresses); write its address on the local network",
    ],
  },
  {
    title: "a link-local address",
    edits: [["address: 192.168.1.12", 'address: "fe80::12"']],
    faults: [
      "site.yaml:26:5 hosts.den.address: fe80::12 is in fe80::/10 (link-local addresses); write its address on the local network",
    ],
  },
  {
    title: "an address of no machine",
    edits: [["address: 192.168.1.12", "address: 0.0.0.0"]],
    faults: [
      "site.yaml:26:5 hosts.den.address: 0.0.0.0 is in 0.0.0.0/8 (reserved addresses); write its address on the local network",
    ],
  },
  {
    title: "an IPv4 address in IPv6's spelling",
    edits: [["address: 192.168.1.12", 'address: "::ffff:192.168.1.12"']],
    faults: [
      "site.yaml:26:5 hosts.den.address: ::ffff:192.168.1.12 is in ::ffff:0:0/96 (IPv4-mapped addresses); write its address on the local network",
    ],
  },
  {
    title: "a network that holds none of the mesh addresses",
    edits: [["network: 10.66.0.0/24", "network: 10.67.0.0/24"]],
    faults: [
      "site.yaml:43:3 mesh.network: none of the 5 mesh addresses is in 10.67.0.0/24; write the network that contains them",
    ],
  },
  {
    title: "a letter among the numbers of an address",
    edits: [["192.168.1.10", "192.168.1.1O"]],
    faults: [
      "site.yaml:15:5 hosts.gw.address: 192.168.1.1O is neither an IP address nor a host name; write one like 192.168.1.11 or nas.lan",
    ],
  },
  {
    title: "a letter for a number of an address",
    edits: [["192.168.1.10", "192.168.l.10"]],
    faults: [
      "site.yaml:15:5 hosts.gw.address: 192.168.l.10 is neither an IP address nor a host name; write one like 192.168.1.11 or nas.lan",
    ],
  },
  {
    title: "an address by the host's own name, which means its place in the mesh",
    edits: [["address: 192.168.1.11", "address: NAS"]],
    faults: [
      "site.yaml:20:5 hosts.nas.address: NAS is the mesh address of hosts.nas in every /etc/hosts; write the local address, or a name with a domain",
    ],
  },
  {
    title: "two hosts at one address, of which the mesh would find one",
    edits: [["address: 192.168.1.12", "address: 192.168.1.11\n    port: 2222"]],
    faults: [
      "site.yaml:26:5 hosts.den.address: 192.168.1.11 is also the address of hosts.nas, so the mesh would reach only one of them; write this host's own local address, and a `jump` if SSH cannot reach that directly",
      "site.yaml:27:5 hosts.den.port: Ceph connects to storage hosts on port 22 only; let the SSH server of den listen there too, and write 22",
    ],
  },
  {
    title: "two hosts at one address behind one router",
    edits: [
      ["address: 192.168.1.11", "address: 203.0.113.5\n    port: 2201\n    behind: home"],
      ["address: 192.168.1.12", "address: 203.0.113.5\n    port: 2202\n    behind: home"],
    ],
    faults: [
      "site.yaml:28:5 hosts.den.address: 203.0.113.5 is also the address of hosts.nas, so the mesh would reach only one of them; write this host's own local address, and a `jump` if SSH cannot reach that directly",
    ],
  },
  {
    title: "one address through one jump, for hosts behind two routers",
    edits: [
      ["address: 192.168.1.11", "address: 10.0.0.5\n    jump: gw\n    behind: home"],
      ["address: 192.168.1.12", "address: 10.0.0.5\n    jump: gw\n    behind: office"],
    ],
    faults: [
      "site.yaml:28:5 hosts.den.address: 10.0.0.5 port 22 is already used by hosts.nas; write this host's own address",
    ],
  },
  {
    title: "a host named as an address is at fault once",
    edits: [["  nas:\n", "  192.168.1.11:\n"]],
    faults: [
      'site.yaml:18:3 hosts."192.168.1.11": "192.168.1.11" is not a DNS label; use up to 63 letters a-z, digits and - (not at the ends)',
    ],
  },
  {
    title: "a host with a public address and no `facing`",
    edits: [["address: 192.168.1.12", "address: 1.2.3.12"]],
    faults: [
      "site.yaml:24:3 hosts.den.facing: is missing, but 1.2.3.12 is a public address; write facing: internet for a firewall (and `behind: home` on the hosts at home), or facing: home if something else protects the host",
    ],
  },
  {
    title: "a host with a public address whose class misspells `facing`",
    edits: [
      ["address: 192.168.1.10", "address: 1.2.3.12"],
      ["    roles: [load-balancer]", "    roles: [load-balancer]\n    faicng: home"],
    ],
    faults: ["site.yaml:7:5 classes.gate.faicng: is unknown; did you mean facing?"],
  },
]);
