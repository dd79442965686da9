import { faultCases } from "../support/cases";

export const cases = faultCases("labels and taints", [
  {
    title: "a label that is no text",
    edits: [["example.org/rack: cellar", "example.org/rack: true"]],
    faults: [
      'site.yaml:10:15 classes.node.labels."example.org/rack": must be a string; put the value in quotes',
    ],
  },
  {
    title: "a label with a space",
    edits: [["example.org/rack: cellar", "example.org/rack: the cellar"]],
    faults: [
      'site.yaml:10:15 classes.node.labels."example.org/rack": "the cellar" is invalid; use up to 63 letters, digits and . _ - (not at the ends)',
    ],
  },
  {
    title: "a label's key with two slashes",
    edits: [["example.org/rack: cellar", "example.org/rack/one: cellar"]],
    faults: [
      'site.yaml:10:15 classes.node.labels."example.org/rack/one": "example.org/rack/one" is invalid; write name or example.org/name, of letters, digits and . _ - (not at the ends)',
    ],
  },
  {
    title: "a label of a role",
    edits: [["example.org/rack: cellar", "node-role.kubernetes.io/worker: cellar"]],
    faults: [
      'site.yaml:10:15 classes.node.labels."node-role.kubernetes.io/worker": labels for roles are set automatically; remove it',
    ],
  },
  {
    title: "labels as a list",
    edits: [["labels: { example.org/rack: cellar }", "labels: [rack]"]],
    faults: [
      "site.yaml:10:5 classes.node.labels: must be a mapping; write a line like `labels: { topology.kubernetes.io/zone: cellar }`",
    ],
  },
  {
    title: "a taint without an effect",
    edits: [
      [
        "roles: [control-plane, worker, storage]",
        "roles: [control-plane, worker, storage]\n    taints: [camera]",
      ],
    ],
    faults: [
      "site.yaml:10:14 classes.node.taints[0]: camera is not a taint; write key=value:Effect or key:Effect (effects: NoSchedule, PreferNoSchedule, NoExecute)",
    ],
  },
  {
    title: "a taint with an unknown effect",
    edits: [
      [
        "roles: [control-plane, worker, storage]",
        "roles: [control-plane, worker, storage]\n    taints: [camera=yes:NoRun]",
      ],
    ],
    faults: [
      "site.yaml:10:14 classes.node.taints[0]: camera=yes:NoRun is not a taint; write key=value:Effect or key:Effect (effects: NoSchedule, PreferNoSchedule, NoExecute)",
    ],
  },
  {
    title: "two taints of one key and effect",
    edits: [
      [
        "roles: [control-plane, worker, storage]",
        "roles: [control-plane, worker, storage]\n    taints: [camera=yes:PreferNoSchedule, camera=no:PreferNoSchedule]",
      ],
    ],
    faults: [
      "site.yaml:10:43 classes.node.taints[1]: camera=no:PreferNoSchedule is already in this list; keep one",
    ],
  },
  {
    title: "a label that every node has",
    edits: [["example.org/rack", "kubernetes.io/hostname"]],
    faults: [
      'site.yaml:10:15 classes.node.labels."kubernetes.io/hostname": the kubelet sets this label on every node; remove it',
    ],
  },
  {
    title: "a taint that Kubernetes gives",
    edits: [
      ["labels: { example.org/rack: cellar }", "taints: [node.kubernetes.io/not-ready:NoExecute]"],
    ],
    faults: [
      "site.yaml:10:14 classes.node.taints[0]: node.kubernetes.io/not-ready:NoExecute is a taint that Kubernetes itself sets; write a key of your own",
    ],
  },
  {
    title: "a taint that a cloud's controller gives",
    edits: [
      [
        "labels: { example.org/rack: cellar }",
        "taints: [node.cloudprovider.kubernetes.io/uninitialized:NoSchedule]",
      ],
    ],
    faults: [
      "site.yaml:10:14 classes.node.taints[0]: node.cloudprovider.kubernetes.io/uninitialized:NoSchedule is a taint that Kubernetes itself sets; write a key of your own",
    ],
  },
  {
    title: "labels and taints of a class that has no node",
    edits: [
      [
        "    roles: [load-balancer]",
        "    roles: [load-balancer]\n    labels: { rack: a }\n    taints: [a=b:NoSchedule]",
      ],
    ],
    faults: [
      "site.yaml:7:5 classes.gate.labels: no host of this class is a node of the cluster, but only nodes have labels; remove them, or add the role worker to the class",
      "site.yaml:8:5 classes.gate.taints: no host of this class is a node of the cluster, but only nodes have taints; remove them, or add the role worker to the class",
    ],
  },
  {
    title: "labels of a host that is no node",
    edits: [["address: 192.168.1.10", "address: 192.168.1.10\n    labels: { rack: a }"]],
    faults: [
      "site.yaml:16:5 hosts.gw.labels: gw is not a node of the cluster, but only nodes have labels; remove them, or write `roles: [load-balancer, worker]` in classes.gate",
    ],
  },
]);
