import { type Document, hostKey } from "#test/support/stacks";

export const image = "docker.io/library/ghost:6.0.0";

export const page = (from: string) => ({ name: "app", port: 80, from });

/** A node at home and a rented server. */
export function inventory(releases: object, kubernetes: object = {}): Document {
  return {
    site: "home",
    defaults: 2027,
    classes: {
      box: { architecture: "amd64", roles: ["control-plane", "worker"] },
      rented: { architecture: "amd64", roles: ["load-balancer"], facing: "internet" },
    },
    hosts: {
      gate: {
        class: "rented",
        address: "203.0.113.7",
        mesh: "10.66.0.1",
        hostKey: hostKey("gate"),
      },
      solo: {
        ...{ class: "box", address: "192.168.1.11", behind: "router" },
        ...{ mesh: "10.66.0.11", hostKey: hostKey("solo") },
      },
    },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    kubernetes: { version: "v1.36.8", containerd: "2.2.0", parallelReleases: 2, ...kubernetes },
    web: { domain: "home.internal", certificates: "own" },
    releases,
  };
}
