import { faultCases } from "../support/cases";

const behind = (router: string, host: string) =>
  [
    `  ${host}:\n    class: node\n`,
    `  ${host}:\n    class: node\n    behind: ${router}\n`,
  ] as const;

const laptop = (router: string) =>
  ["    mesh: 10.66.0.100\n", `    mesh: 10.66.0.100\n    behind: ${router}\n`] as const;

export const cases = faultCases("mesh", [
  {
    title: "a preference among one",
    edits: [["kind: wireguard", "kind: wireguard\n  prefer: wireguard"]],
    faults: [
      "site.yaml:43:3 mesh.prefer: has no effect with kind: wireguard; remove it, or write kind: both",
    ],
  },
  {
    title: "a preference for what is not there",
    edits: [["kind: wireguard", "kind: both\n  prefer: both"]],
    faults: ['site.yaml:43:3 mesh.prefer: "both" is unknown; write one of tinc, wireguard'],
  },
  {
    title: "two on one port",
    edits: [["kind: wireguard", "kind: both\n  port: 655"]],
    faults: [
      "site.yaml:43:3 mesh.port: 655 is also the port of tinc, which runs beside it; write another",
    ],
  },
  {
    title: "two on one port, the other way round",
    edits: [["kind: wireguard", "kind: both\n  tincPort: 51820"]],
    faults: [
      "site.yaml:43:3 mesh.tincPort: 51820 is also the port of WireGuard, which runs beside it; write another",
    ],
  },
  {
    title: "a laptop behind a router that nobody is behind",
    edits: [behind("home", "nas"), laptop("hoem")],
    faults: ["site.yaml:41:5 peers.laptop.behind: no host is behind hoem; did you mean home?"],
  },
  {
    title: "a laptop behind a router where there is none",
    edits: [laptop("home")],
    faults: ["site.yaml:40:5 peers.laptop.behind: no host is behind home; remove the line"],
  },
  {
    title: "a router without a name",
    edits: [behind('""', "nas")],
    faults: [
      'site.yaml:20:5 hosts.nas.behind: "" is not a DNS label; use up to 63 letters a-z, digits and - (not at the ends)',
    ],
  },
  {
    title: "by tinc, and no host that could relay",
    edits: [
      ["kind: wireguard", "kind: tinc"],
      ["  gw:\n    class: gate\n", "  gw:\n    class: gate\n    behind: home\n"],
      ["  nas:\n    class: node\n", "  nas:\n    class: node\n    behind: home\n"],
      ["  den:\n    class: node\n", "  den:\n    class: node\n    behind: office\n"],
      ["  attic:\n    class: node\n", "  attic:\n    class: node\n    behind: home\n"],
    ],
    faults: [
      "site.yaml:28:5 hosts.den.behind: every host is behind a router, so none can relay between attic (behind home) and den (behind office); forward tinc's port to one host, remove its `behind` line, and write its router's public name as `address`, and the present address as `ssh`",
    ],
  },
  {
    title: "by WireGuard, and no host that could relay",
    edits: [
      ["  gw:\n    class: gate\n", "  gw:\n    class: gate\n    behind: home\n"],
      ["  nas:\n    class: node\n", "  nas:\n    class: node\n    behind: home\n"],
      ["  den:\n    class: node\n", "  den:\n    class: node\n    behind: office\n"],
      ["  attic:\n    class: node\n", "  attic:\n    class: node\n    behind: home\n"],
    ],
    faults: [
      "site.yaml:28:5 hosts.den.behind: every host is behind a router, so none can relay between attic (behind home) and den (behind office); forward WireGuard's port to one host, remove its `behind` line, and write its router's public name as `address`, and the present address as `ssh`",
    ],
  },
  {
    title: "a laptop that would find nobody at home while it is away",
    edits: [
      ["roles: [load-balancer]", "roles: [load-balancer]\n    facing: internet"],
      ["address: 192.168.1.10", "address: 5.9.0.10"],
      behind("home", "nas"),
      ["address: 192.168.1.13", "address: 192.168.1.13\n    jump: gw"],
    ],
    faults: [
      "site.yaml:26:3 hosts.den.behind: is missing, but laptop cannot reach 192.168.1.12 while it is away; write your name for the router, like behind: home, and gw relays between them",
    ],
  },
]);
