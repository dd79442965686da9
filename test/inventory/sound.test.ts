/** Unusual inventories without a mistake: no fault is reported. */
import { expect, test } from "vitest";
import { base, type Edit, edited, faultsOf, least } from "./support/base";

/** As written between double quotes. */
const corefile = String.raw`.:53 { # for {all\n health\n ready\n kubernetes cluster.local\n reload\n }`;

const valid: readonly (readonly [title: string, edits: readonly Edit[]])[] = [
  ["one host", [[base, least]]],
  [
    "two homes with the same private network, each behind its own jump host",
    [
      ["address: 192.168.1.11", "address: 10.0.0.5\n    jump: gw\n    behind: home"],
      ["address: 192.168.1.12", "address: 10.0.0.5\n    jump: attic\n    behind: office"],
    ],
  ],
  ["a virtual IP", [["  version: v1.36.2\n", "  version: v1.36.2\n  address: 192.168.1.5\n"]]],
  ["port 65535", [["kind: wireguard", "kind: wireguard\n  port: 65535"]]],
  ["both carriers", [["kind: wireguard", "kind: both\n  prefer: tinc"]]],
  [
    "hosts behind two routers, with tinc",
    [
      ["kind: wireguard", "kind: tinc"],
      ["  nas:\n    class: node\n", "  nas:\n    class: node\n    behind: home\n"],
      ["  den:\n    class: node\n", "  den:\n    class: node\n    behind: office\n"],
    ],
  ],
  [
    "a custom Corefile",
    [["  version: v1.36.2\n", `  version: v1.36.2\n  corefile: "${corefile}"\n`]],
  ],
  ["the smallest MTU", [["kind: wireguard", "kind: wireguard\n  linkMtu: 1410"]]],
  ["a host that repeats its class", [["class: gate\n", "class: gate\n    architecture: amd64\n"]]],
  [
    "a host that repeats its class's roles in another order",
    [
      [
        "    address: 192.168.1.12",
        "    address: 192.168.1.12\n    roles: [storage, worker, control-plane]",
      ],
    ],
  ],
  [
    "an offline host",
    [["    address: 192.168.1.12", "    address: 192.168.1.12\n    state: offline"]],
  ],
  ["a role that only labels know", [["example.org/rack", "node-role.kubernetes.io/gpu"]]],
  ["the last address of the mesh", [["10.66.0.100", "10.66.0.254"]]],
  ["a local IPv6 address", [["192.168.1.12", '"2001:db8::12"']]],
  ["a pod network that is just large enough", [["10.244.0.0/16", "10.244.0.0/22"]]],
  ["adjacent networks", [["10.96.0.0/16", "10.245.0.0/16"]]],
  [
    "networks reserved for carrier-grade NAT and benchmarks",
    [
      ["10.244.0.0/16", "100.64.0.0/16"],
      ["10.96.0.0/16", "198.18.0.0/16"],
    ],
  ],
  [
    "a multipath disk",
    [["/dev/disk/by-id/ata-one", "/dev/disk/by-id/dm-uuid-mpath-35000c500a1b2c3d4"]],
  ],
  [
    "user names of a directory service",
    [
      ["address: 192.168.1.12", "address: 192.168.1.12\n    user: jane.doe"],
      ["address: 192.168.1.13", "address: 192.168.1.13\n    user: Admin"],
    ],
  ],
  [
    "non-ASCII spaces inside values",
    [
      [
        "greeting: hello",
        "greeting: |\n        \u3000hello\n      quoted: '\u3000hello'\n      within: a\u00a0b\u3000c",
      ],
    ],
  ],
  ["an empty string as a value", [["greeting: hello", 'greeting: ""']]],
  ["as many copies as hosts", [["replicas: 3", "replicas: 3 # and three hosts"]]],
  [
    "a mount point over the home of an SSH user, on a host without the mount",
    [
      ["mountPoint: /srv/home", "mountPoint: /home/croft"],
      ["address: 192.168.1.10", "address: 192.168.1.10\n    user: croft"],
    ],
  ],
  [
    "a mount point below the home of the SSH user",
    [
      ["mountPoint: /srv/home", "mountPoint: /home/croft/shared"],
      ["    roles: [control-plane", "    user: croft\n    roles: [control-plane"],
    ],
  ],
  [
    "a mirror on the only host",
    [
      [
        base,
        `${least}artifacts: { mirror: { http: http://localhost:1, registry: http://localhost:2 } }\n`,
      ],
    ],
  ],
  [
    "a mirror on a managed host's local address, and a time server that is a peer of the mesh",
    [
      [
        "\nmesh:\n",
        "\nartifacts: { mirror: { http: http://192.168.1.11:1, registry: http://nas.lan:2 } }\ntimeServers: [10.66.0.100]\n\nmesh:\n",
      ],
    ],
  ],
  [
    "hosts with public addresses: with Croft's firewall, with another one, and behind a router",
    [
      ["address: 192.168.1.10", "address: 1.2.3.10"],
      ["address: 192.168.1.11", "address: 192.168.1.11\n    behind: home"],
      ["    roles: [load-balancer]", "    roles: [load-balancer]\n    facing: internet"],
      ["address: 192.168.1.12", "address: 1.2.3.12\n    facing: home"],
      ["address: 192.168.1.13", "address: 1.2.3.13\n    behind: office"],
    ],
  ],
  [
    "an octal number as in YAML 1.2, and a quoted no",
    [["greeting: hello", 'mode: 0o644\n      greeting: "no"']],
  ],
  [
    "an IPv6 site",
    [
      ["network: 10.66.0.0/24", "network: fd66::/64"],
      ...["10.66.0.10\n", "10.66.0.11\n", "10.66.0.12\n", "10.66.0.13\n", "10.66.0.100\n"].map(
        (address): Edit => [`mesh: ${address}`, `mesh: fd66::${address.split(".")[3]}`],
      ),
      ["10.244.0.0/16", "fd44::/56"],
      ["10.96.0.0/16", "fd96::/112"],
    ],
  ],
];

test.each(valid)("no faults: %s", (_, edits) => {
  expect(faultsOf(edited(edits))).toEqual([]);
});
