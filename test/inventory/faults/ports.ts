import { faultCases } from "../support/cases";

export const cases = faultCases("ports", [
  {
    title: "SSH at the port of an exposed release",
    edits: [["    address: 192.168.1.10", "    address: 192.168.1.10\n    port: 443"]],
    faults: ["site.yaml:16:5 hosts.gw.port: 443 is taken by releases.wiki on gw; write another"],
  },
  {
    title: "SSH at the API's port, set by the class",
    edits: [["roles: [load-balancer]", "roles: [load-balancer]\n    port: 6443"]],
    faults: [
      "site.yaml:7:5 classes.gate.port: 6443 is taken by the Kubernetes API on gw; write another",
    ],
  },
  {
    title: "SSH at etcd's port",
    edits: [["    address: 192.168.1.12", "    address: 192.168.1.12\n    port: 2379"]],
    faults: ["site.yaml:27:5 hosts.den.port: 2379 is taken by etcd on den; write another"],
  },
  {
    title: "SSH at the kubelet's port",
    edits: [["    address: 192.168.1.12", "    address: 192.168.1.12\n    port: 10250"]],
    faults: ["site.yaml:27:5 hosts.den.port: 10250 is taken by the kubelet on den; write another"],
  },
  {
    title: "SSH at a monitor's port",
    edits: [["    address: 192.168.1.12", "    address: 192.168.1.12\n    port: 6789"]],
    faults: [
      "site.yaml:27:5 hosts.den.port: 6789 is taken by Ceph's monitor on den; write another",
    ],
  },
  {
    title: "SSH at a release's node port",
    edits: [["    address: 192.168.1.12", "    address: 192.168.1.12\n    port: 30080"]],
    faults: [
      "site.yaml:27:5 hosts.den.port: 30080 is taken by releases.visits on den; write another",
    ],
  },
  {
    title: "SSH at tinc's usual port",
    edits: [
      ["kind: wireguard", "kind: tinc"],
      ["    address: 192.168.1.12", "    address: 192.168.1.12\n    port: 655"],
    ],
    faults: ["site.yaml:27:5 hosts.den.port: 655 is taken by tinc on den; write another"],
  },
  {
    title: "tinc at the port of SSH",
    edits: [["kind: wireguard", "kind: tinc\n  tincPort: 22"]],
    faults: ["site.yaml:43:3 mesh.tincPort: 22 is taken by SSH on attic; write another"],
  },
  {
    title: "tinc at the port of an exposed release",
    edits: [["kind: wireguard", "kind: both\n  tincPort: 80"]],
    faults: ["site.yaml:43:3 mesh.tincPort: 80 is taken by releases.visits on gw; write another"],
  },
  {
    title: "tinc where flannel is",
    edits: [["kind: wireguard", "kind: tinc\n  tincPort: 8472"]],
    faults: ["site.yaml:43:3 mesh.tincPort: 8472 is taken by flannel on attic; write another"],
  },
  {
    title: "WireGuard where flannel is",
    edits: [["kind: wireguard", "kind: wireguard\n  port: 8472"]],
    faults: ["site.yaml:43:3 mesh.port: 8472 is taken by flannel on attic; write another"],
  },
  {
    title: "another SSH port on storage hosts, unless a router may forward it",
    edits: [
      ["    roles: [control-plane", "    port: 2222\n    roles: [control-plane"],
      ["    address: 192.168.1.13", "    address: 192.168.1.13\n    behind: home"],
    ],
    faults: [
      "site.yaml:9:5 classes.node.port: Ceph connects to storage hosts on port 22 only; let the SSH server of den listen there too, and write 22",
    ],
  },
  {
    title: "another SSH port on a storage host behind a jump host",
    edits: [
      [
        "    address: 192.168.1.12",
        "    address: 192.168.1.12\n    port: 2222\n    behind: home\n    jump: gw",
      ],
    ],
    faults: [
      "site.yaml:27:5 hosts.den.port: Ceph connects to storage hosts on port 22 only; let the SSH server of den listen there too, and write 22",
    ],
  },
  {
    title: "a port that is SSH's on every host is reported once",
    edits: [["kind: wireguard", "kind: both\n  tincPort: 22\n  port: 22"]],
    faults: [
      "site.yaml:43:3 mesh.tincPort: 22 is also the port of WireGuard, which runs beside it; write another",
      "site.yaml:43:3 mesh.tincPort: 22 is taken by SSH on attic; write another",
    ],
  },
]);
