import { faultCases } from "../support/cases";

export const cases = faultCases("roles", [
  {
    title: "no control plane",
    edits: [["roles: [control-plane, worker, storage]", "roles: [worker, storage]"]],
    faults: [
      "site.yaml:45:1 kubernetes: no host has the role control-plane; give it to one (of three, any one may fail): write `roles: [storage, worker, control-plane]` in a copy of classes.node for attic alone",
    ],
  },
  {
    title: "a balancer that is a control plane",
    edits: [["roles: [load-balancer]", "roles: [load-balancer, control-plane]"]],
    faults: [],
  },
  {
    title: "a balancer that is a control plane, and has nothing to balance",
    edits: [
      ["roles: [load-balancer]", "roles: [load-balancer, control-plane]"],
      ["    expose: { port: 80, nodePort: 30080 }\n", ""],
      ["    expose: { port: 443, nodePort: 30443 }\n", ""],
    ],
    faults: [
      "site.yaml:13:3 hosts.gw.roles: a control plane can only balance web apps, and there are none; remove the role load-balancer, or add a `web` section",
    ],
  },
  ...(
    [
      [
        "192.168.1.0/24",
        `192.168.1.0/24 is not an IPv4 host address; write a free one of your local network, like 192.168.1.5`,
      ],
      ["192.168.1.11", "192.168.1.11 is the address of hosts.nas; write a free one beside it"],
      [
        "10.66.0.9",
        "10.66.0.9 lies in the mesh network; write a free address of the local network",
      ],
      ["10.0.0.5", "10.0.0.5 is in no network of attic, den, nas; write a free address of theirs"],
    ] as const
  ).map(([address, reason]) => ({
    title: `${address} as the virtual IP`,
    edits: [["  version: v1.36.2", `  version: v1.36.2\n  address: ${address}`]] as const,
    faults: [`site.yaml:47:3 kubernetes.address: ${reason}`],
  })),
  {
    title: "roles without their section",
    edits: [
      [
        "kubernetes:\n  version: v1.36.2\n  podNetwork: 10.244.0.0/16\n  serviceNetwork: 10.96.0.0/16\n  containerd: 2.2.0\n  parallelReleases: 2\n",
        "",
      ],
    ],
    faults: [
      "site.yaml:30:3 hosts.attic.roles: attic has the role control-plane, but there is no `kubernetes` section; add `kubernetes: { version: v1.36.8, containerd: 2.3.9, parallelReleases: 2 }`",
    ],
  },
  {
    title: "no worker",
    edits: [["roles: [control-plane, worker, storage]", "roles: [control-plane, storage]"]],
    faults: [
      "site.yaml:61:1 releases: no host has the role worker, which this needs; give it to one: write `roles: [control-plane, storage, worker]` in a copy of classes.node for attic alone",
    ],
  },
  {
    title: "a version without its last number",
    edits: [["v1.36.2", "v1.36"]],
    faults: [
      "site.yaml:46:3 kubernetes.version: v1.36 is invalid; write all three numbers, as in v1.36.8",
    ],
  },
  {
    title: "a version without its letter",
    edits: [["v1.36.2", "1.36.2"]],
    faults: ["site.yaml:46:3 kubernetes.version: 1.36.2 is invalid; write v1.36.2"],
  },
  {
    title: "a version that begins with zeros",
    edits: [["version: v1.36.2", "version: v1.036.2"]],
    faults: [
      "site.yaml:46:3 kubernetes.version: v1.036.2 is invalid; write its numbers without leading zeros, as in v1.36.8",
    ],
  },
  {
    title: "a version with a suffix after its numbers",
    edits: [["version: v1.36.2", "version: v1.36.2-rc.1"]],
    faults: [
      "site.yaml:46:3 kubernetes.version: v1.36.2-rc.1 is invalid; write only its three numbers, as in v1.36.8",
    ],
  },
  {
    title: "a version in capitals",
    edits: [["version: v1.36.2", "version: V1.36.2"]],
    faults: ["site.yaml:46:3 kubernetes.version: V1.36.2 is invalid; write v1.36.2"],
  },
  {
    title: "a minor version whose images are unknown",
    edits: [["version: v1.36.2", "version: v1.34.2"]],
    faults: [
      "site.yaml:46:3 kubernetes.version: v1.34.2 needs images that Croft does not know; write a version of 1.35, 1.36, 1.37, like v1.36.8",
    ],
  },
]);
