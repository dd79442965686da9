import type { ClusterInputs } from "#components/kubernetes/kinds/kubernetes-cluster/resource";
import { sha256 } from "#provider/text";
import { access } from "./fake-session";

/** PEM of the cluster's certificate authority. */
export const own = "-----BEGIN CERTIFICATE-----\nown\n";

/** A cluster of a, b and c. @param offline hosts that are declared offline */
export function inputs(...offline: readonly string[]): ClusterInputs {
  return {
    cluster: "small",
    candidates: ["a", "b", "c"].map((name) => ({
      access: access(name, offline.includes(name) ? { offline: true } : {}),
      unit: `unit of ${name}`,
      configuration: `configuration of ${name}`,
    })),
    version: "v1.36.2",
    authority: own,
    authorities: { "ca.crt": own, "ca.key": "secret" },
    podNetwork: "10.40.0.0/16",
    serviceNetwork: "10.41.0.0/16",
    corefile: "",
    dnsHosts: 1,
    addons: "in place",
    etcd: "in order",
  };
}

/** What a host reports that is a member. */
export const member = { member: sha256(own), running: "yes", authority: own, pods: "10.40.0.0/16" };

/** What a host reports that can let others join. */
export const serving = { member: "yes", ready: "yes" };
