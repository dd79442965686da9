import { hostKey } from "../support/base";
import { faultCases } from "../support/cases";

const nas = `  nas:
    class: node
    address: 192.168.1.11
    mesh: 10.66.0.11
    hostKey: ${hostKey("B")}
    disks: [/dev/disk/by-id/ata-one]
`;

const den = `  den:
    class: node
    address: 192.168.1.12
    mesh: 10.66.0.12
    hostKey: ${hostKey("C")}
    disks: [/dev/disk/by-id/ata-two, /dev/disk/by-id/ata-three]
`;

/** A host's fields, aligned with its name. */
function outdented(host: string): string {
  return host.replace(/^ {4}/gm, "  ");
}

/** Indents lines by two spaces. */
function indented(lines: string): string {
  return lines.replace(/^(?=.)/gm, "  ");
}

const kubernetes = `kubernetes:
  version: v1.36.2
  podNetwork: 10.244.0.0/16
  serviceNetwork: 10.96.0.0/16
  containerd: 2.2.0
  parallelReleases: 2
`;

const peers = `peers:
  laptop:
    mesh: 10.66.0.100
`;

const mesh = `mesh:
  kind: wireguard
  network: 10.66.0.0/24
`;

export const cases = faultCases("keys in another place", [
  {
    title: "a host inside the one above it",
    edits: [[nas, indented(nas)]],
    faults: ["site.yaml:18:5 hosts.gw.nas: belongs outside hosts.gw; align it with gw"],
  },
  {
    title: "a section inside the one above it",
    edits: [[kubernetes, indented(kubernetes)]],
    faults: ["site.yaml:45:3 mesh.kubernetes: belongs outside mesh; align it with mesh"],
  },
  {
    title: "a section of names inside another such",
    edits: [[peers, indented(peers)]],
    faults: ["site.yaml:37:3 hosts.peers: belongs outside hosts; align it with hosts"],
  },
  {
    title: "a section of fields inside one of names",
    edits: [[mesh, indented(mesh)]],
    faults: ["site.yaml:41:3 peers.mesh: belongs outside peers; align it with peers"],
  },
  {
    title: "a field inside the one beside it",
    edits: [
      ["  replicas: 3\n", ""],
      ["    mountPoint: /srv/home\n", "    mountPoint: /srv/home\n    replicas: 3\n"],
    ],
    faults: [
      "site.yaml:57:5 storage.filesystem.replicas: belongs outside storage.filesystem; align it with filesystem",
    ],
  },
  {
    title: "what only looks like another section's",
    edits: [["  replicas: 3\n", "  replicas: 3\n  peers: [laptop]\n"]],
    faults: [
      "site.yaml:55:3 storage.peers: is unknown here; remove it (known here: erase, failover, filesystem, objects, replicas, tiebreaker, version, virtualDisks)",
    ],
  },
  {
    title: "fields of hosts beside their names",
    edits: [
      [nas, outdented(nas)],
      [den, outdented(den)],
    ],
    faults: [
      "site.yaml:19:3 hosts.class: belongs inside hosts.nas; indent all that belongs there",
      "site.yaml:25:3 hosts.class: belongs inside hosts.den; indent all that belongs there",
    ],
  },
  {
    title: "contents of sections beside their names",
    edits: [
      [mesh, mesh.replace(/^ +/gm, "")],
      [peers, peers.replace(/^ {2}/gm, "")],
      ["      greeting: hello", "    greeting: hello"],
    ],
    faults: [
      "site.yaml:38:1 laptop: belongs inside peers; indent all that belongs there",
      "site.yaml:42:1 kind: belongs inside mesh; indent all that belongs there",
      "site.yaml:67:5 releases.visits.greeting: belongs inside releases.visits.values; indent all that belongs there",
    ],
  },
  {
    title: "an empty section before a misspelt one",
    edits: [
      [peers, "peers:\n"],
      ["\nmesh:\n", "\nmehs:\n"],
    ],
    faults: [
      "site.yaml:37:1 peers: is empty; write indented `name: value` lines below it, or remove the line",
      "site.yaml:39:1 mehs: is unknown; did you mean mesh?",
    ],
  },
  {
    title: "hosts in groups, as Ansible has them",
    edits: [[nas + den, `  stores:\n${indented(nas + den)}`]],
    faults: [
      "site.yaml:18:3 hosts.stores: contains hosts, but there are no groups of hosts; remove this line, and align them with the others",
    ],
  },
  {
    title: "how k0sctl reaches a host",
    edits: [
      [
        "    address: 192.168.1.10\n",
        "    address: 192.168.1.10\n    openSSH: { address: 192.168.1.10, user: root }\n",
      ],
    ],
    faults: [
      "site.yaml:16:5 hosts.gw.openSSH: is unknown here; remove it (known here: address, architecture, behind, class, disks, facing, hostKey, jump, labels, mesh, packages, port, power, roles, ssh, state, taints, user)",
    ],
  },
  {
    title: "no space after colons in braces",
    edits: [["{ port: 80, nodePort: 30080 }", "{ port:80, nodePort:30080 }"]],
    faults: [
      "site.yaml:65:15 releases.visits.expose.port:80: has no space after the colon; write `port: 80`",
      "site.yaml:65:24 releases.visits.expose.nodePort:30080: has no space after the colon; write `nodePort: 30080`",
    ],
  },
  {
    title: "a section by another name, which roles and releases ask for",
    edits: [["\nkubernetes:\n", "\nk8s:\n"]],
    faults: ["site.yaml:45:1 k8s: is unknown; did you mean kubernetes?"],
  },
]);
