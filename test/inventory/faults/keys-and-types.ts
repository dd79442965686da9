import { faultCases } from "../support/cases";

export const cases = faultCases("keys and types", [
  {
    title: "an unknown section",
    edits: [["peers:", "pears:"]],
    faults: ["site.yaml:37:1 pears: is unknown; did you mean peers?"],
  },
  {
    title: "an unknown field of a host",
    edits: [["    address: 192.168.1.10", "    address: 192.168.1.10\n    adress6: fd00::1"]],
    faults: [
      "site.yaml:16:5 hosts.gw.adress6: is unknown here; check its indentation, or remove it (known here: address, architecture, behind, class, disks, facing, hostKey, jump, labels, mesh, packages, port, power, roles, ssh, state, taints, user)",
    ],
  },
  {
    title: "an unknown field of a class that was meant for roles",
    edits: [["roles: [control-plane, worker, storage]", "role: [control-plane, worker, storage]"]],
    faults: ["site.yaml:9:5 classes.node.role: is unknown; did you mean roles?"],
  },
  {
    title: "a field deep down",
    edits: [["replicas: 3", "replicas: 3\n  crush: host"]],
    faults: [
      "site.yaml:55:3 storage.crush: is unknown here; check its indentation, or remove it (known here: erase, failover, filesystem, objects, replicas, tiebreaker, version, virtualDisks)",
    ],
  },
  {
    title: "no site",
    edits: [["site: home\n", ""]],
    faults: ["site.yaml:1:1 site: is missing; write a line like `site: home`"],
  },
  {
    title: "no hosts section",
    text: "site: home\ndefaults: 2027\nmesh: { kind: wireguard, network: 10.66.0.0/24 }\n",
    faults: [
      "site.yaml:1:1 classes: is missing, but every host needs a class; write a line like `classes: { node: { architecture: amd64 } }`",
      "site.yaml:1:1 hosts: is missing; write a line like `hosts: { node1: { class: node, address: 192.168.1.11, mesh: 10.66.0.11 } }`, then fetch its key with `npx croft trust --stack STACK`",
    ],
  },
  {
    title: "hosts left empty",
    text: "site: home\ndefaults: 2027\nhosts:\nmesh: { kind: wireguard, network: 10.66.0.0/24 }\n",
    faults: [
      "site.yaml:1:1 classes: is missing, but every host needs a class; write a line like `classes: { node: { architecture: amd64 } }`",
      "site.yaml:3:1 hosts: is empty; write a line like `hosts: { node1: { class: node, address: 192.168.1.11, mesh: 10.66.0.11 } }`, then fetch its key with `npx croft trust --stack STACK`",
    ],
  },
  {
    title: "no host in it",
    text: "site: home\ndefaults: 2027\nhosts: {}\nmesh: { kind: wireguard, network: 10.66.0.0/24 }\n",
    faults: [
      "site.yaml:1:1 classes: is missing, but every host needs a class; write a line like `classes: { node: { architecture: amd64 } }`",
      "site.yaml:3:1 hosts: there are no hosts; add at least one",
    ],
  },
  {
    title: "no mesh",
    edits: [["mesh:\n  kind: wireguard\n  network: 10.66.0.0/24\n", ""]],
    faults: [
      "site.yaml:1:1 mesh: is missing; write a line like `mesh: { kind: wireguard, network: 10.66.0.0/24 }`",
    ],
  },
  {
    title: "no address",
    edits: [["    address: 192.168.1.10\n", ""]],
    faults: [
      "site.yaml:13:3 hosts.gw.address: is missing; write a line like `address: 192.168.1.11`",
    ],
  },
  {
    title: "an address left empty",
    edits: [["address: 192.168.1.10", "address:"]],
    faults: [
      "site.yaml:15:5 hosts.gw.address: is empty; write a line like `address: 192.168.1.11`",
    ],
  },
  {
    title: "no mesh address",
    edits: [["    mesh: 10.66.0.10\n", ""]],
    faults: ["site.yaml:13:3 hosts.gw.mesh: is missing; write a line like `mesh: 10.66.0.11`"],
  },
  {
    title: "a host that is a string",
    edits: [["  laptop:\n    mesh: 10.66.0.100", "  laptop: 10.66.0.100"]],
    faults: [
      "site.yaml:38:3 peers.laptop: must be a mapping; write its fields between { and } (mesh, behind)",
    ],
  },
  {
    title: "a list that is a string",
    edits: [["roles: [load-balancer]", "roles: load-balancer"]],
    faults: [
      "site.yaml:6:5 classes.gate.roles: must be a list; write a line like `roles: [ control-plane, worker ]`",
    ],
  },
  {
    title: "text that YAML reads as a number",
    edits: [["version: v1.36.2", "version: 1.36"]],
    faults: [
      "site.yaml:46:3 kubernetes.version: must be a string; write a line like `version: v1.36.8`",
    ],
  },
  {
    title: "a number in quotes",
    edits: [["replicas: 3", 'replicas: "3"']],
    faults: ["site.yaml:54:3 storage.replicas: must be an integer; remove the quotes"],
  },
  {
    title: "a fraction",
    edits: [["replicas: 3", "replicas: 2.5"]],
    faults: [
      "site.yaml:54:3 storage.replicas: must be an integer; write a line like `replicas: 3`",
    ],
  },
  {
    title: "a mapping for text",
    edits: [["namespace: visits", "namespace: { name: visits }"]],
    faults: [
      "site.yaml:63:5 releases.visits.namespace: must be a string; write a line like `namespace: wiki`",
    ],
  },
  {
    title: "an unknown value",
    edits: [["kind: wireguard", "kind: wiregaurd"]],
    faults: ['site.yaml:42:3 mesh.kind: "wiregaurd" is unknown; did you mean wireguard?'],
  },
  {
    title: "an unknown value like no other",
    edits: [["kind: wireguard", "kind: zerotier"]],
    faults: ['site.yaml:42:3 mesh.kind: "zerotier" is unknown; write one of both, tinc, wireguard'],
  },
  {
    title: "a class that is refused as a whole hides no more",
    edits: [["  gate:\n    architecture: amd64\n    roles: [load-balancer]\n", "  gate: amd64\n"]],
    faults: [
      "site.yaml:4:3 classes.gate: must be a mapping; write its fields between { and } (architecture, roles, port, user, facing, packages, labels, taints)",
    ],
  },
  {
    title: "a section that is refused as a whole hides no more",
    edits: [
      [
        "kubernetes:\n  version: v1.36.2\n  podNetwork: 10.244.0.0/16\n  serviceNetwork: 10.96.0.0/16\n  containerd: 2.2.0\n  parallelReleases: 2\n",
        "kubernetes: v1.36.2\n",
      ],
    ],
    faults: [
      "site.yaml:45:1 kubernetes: must be a mapping; write its fields between { and } (version, containerd, podNetwork, serviceNetwork, address, serviceAddresses, metricsServer, networkPolicies, chartPolicies, parallelReleases, hardened, apiServerArgs, kubeletConfig, corefile)",
    ],
  },
  {
    title: "several at once, in the order of the file",
    edits: [
      ["site: home", "site: Home"],
      ["192.168.1.12", "192.168.1.11"],
      ["kind: wireguard", "kind: wireguard\n  mtu: 1400"],
      ["v1.36.2", "v1.36"],
      ["greeting: hello", "greeting: .inf"],
    ],
    faults: [
      'site.yaml:1:1 site: "Home" may have only a-z, digits and inner hyphens; write home wherever this name appears',
      "site.yaml:26:5 hosts.den.address: 192.168.1.11 port 22 is already used by hosts.nas; write this host's own address",
      "site.yaml:43:3 mesh.mtu: is unknown here; check its indentation, or remove it (known here: dynamicDns, endpoint, endpointHost, kind, linkMtu, network, port, prefer, tincPort)",
      "site.yaml:47:3 kubernetes.version: v1.36 is invalid; write all three numbers, as in v1.36.8",
      "site.yaml:68:7 releases.visits.values.greeting: is not a finite number; write one, or use quotes",
    ],
  },
  {
    title: "a number for an enumerated value",
    edits: [["kind: wireguard", "kind: 1"]],
    faults: ["site.yaml:42:3 mesh.kind: must be one of wireguard, tinc, both"],
  },
  {
    title: "a value with line breaks and escapes is reported on one line",
    edits: [["version: v1.36.2", 'version: "a\\e[2Jb\\nc"']],
    faults: [
      'site.yaml:46:3 kubernetes.version: "a\\u001b[2Jb\\nc" is invalid; write all three numbers, as in v1.36.8',
    ],
  },
  {
    title: "a very long value is truncated",
    edits: [["version: v1.36.2", `version: ${"x".repeat(300)}`]],
    faults: [
      'site.yaml:46:3 kubernetes.version: "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx..." is invalid; write all three numbers, as in v1.36.8',
    ],
  },
  {
    title: "an empty text",
    edits: [["    address: 192.168.1.12", '    address: ""']],
    faults: [
      'site.yaml:26:5 hosts.den.address: "" is neither an IP address nor a host name; write one like 192.168.1.11 or nas.lan',
    ],
  },
  {
    title: "a number that overflows",
    edits: [["replicas: 3", "replicas: 99999999999999999999"]],
    faults: ["site.yaml:54:3 storage.replicas: must be from 1 to 7"],
  },
  {
    title: "a number where quotes alone would not help",
    edits: [["version: 20.2.4", "version: 20.2"]],
    faults: [
      "site.yaml:53:3 storage.version: must be a string; write a line like `version: 20.2.6`",
    ],
  },
  {
    title: "a number that begins with a zero",
    edits: [["kind: wireguard", "kind: wireguard\n  port: 051821"]],
    faults: ["site.yaml:43:3 mesh.port: 051821 is read as 51821; write 51821"],
  },
  {
    title: "a number with a needless fraction",
    edits: [["replicas: 3", "replicas: 3.0"]],
    faults: ["site.yaml:54:3 storage.replicas: 3.0 is read as 3; write 3"],
  },
  {
    title: "a URL for a section",
    edits: [["site: home", "site: home\nartifacts: { mirror: http://192.168.1.2 }"]],
    faults: [
      "site.yaml:2:14 artifacts.mirror: must be a mapping; write its fields between { and } (http, registry)",
    ],
  },
  {
    title: "quotes of a word processor",
    edits: [
      ["address: 192.168.1.10", "address: \u2018192.168.1.10\u2019"],
      ["version: v1.36.2", "version: \u201cv1.36.2\u201d"],
    ],
    faults: [
      "site.yaml:15:5 hosts.gw.address: begins with U+2018, which is not a quote in YAML; write plain quotes, or none",
      "site.yaml:46:3 kubernetes.version: begins with U+201C, which is not a quote in YAML; write plain quotes, or none",
    ],
  },
  {
    title: "a value that resembles its opposite",
    edits: [["    address: 192.168.1.12", "    address: 192.168.1.12\n    state: online"]],
    faults: [
      'site.yaml:27:5 hosts.den.state: "online" is unknown; write one of offline, present, stopped',
    ],
  },
  {
    title: "a 32-bit architecture that resembles a 64-bit one",
    edits: [
      [
        "architecture: amd64\n    roles: [load-balancer]",
        "architecture: armhf\n    roles: [load-balancer]",
      ],
    ],
    faults: [
      'site.yaml:5:5 classes.gate.architecture: "armhf" is unknown; write one of amd64, arm64',
    ],
  },
]);
