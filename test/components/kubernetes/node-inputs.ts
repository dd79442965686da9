import type { ControlPlaneInputs } from "#components/kubernetes/kinds/control-plane/resource";
import { type NodeInputs, settled } from "#components/kubernetes/live/inputs";
import { sha256 } from "#provider/text";
import { golden } from "../../support/golden";
import { access, type Hosts } from "./fake-session";

export const authority = golden("kubernetes/ca.crt");

/** The record on a host that has joined a cluster with this CA. */
export const member = sha256(authority);

/** node3 of three. */
export const nodeInputs: NodeInputs = {
  ...settled,
  access: access("node3"),
  node: "node3",
  cluster: "small",
  address: "10.66.0.13",
  endpoint: "api.small.internal:6443",
  authority,
  peers: [access("node1"), access("node2")],
  version: "v1.36.2",
  acceptedLosses: [],
  reservedMiB: 384,
  unit: "unit",
  kubeletConfig: "",
  network: "network",
  labels: {},
  taints: [],
};

/** node3 as a control plane. */
export const controlPlaneInputs: ControlPlaneInputs = {
  ...nodeInputs,
  configuration: "configuration",
  authorities: {},
  manifests: "as made",
};

/** node3 as a working control plane, with these healthy etcd members. */
export const running = (stdout: string): Hosts => ({
  node3: {
    member,
    node: `${golden("kubernetes/node.json")}\n200`,
    etcd: golden("kubernetes/members.json"),
    list: golden("kubernetes/members.json"),
    ready: "ok\n200",
    found: "",
    spread: "",
    stdout,
  },
});

export const others = "https://10.66.0.11:2379\nhttps://10.66.0.12:2379\n";
