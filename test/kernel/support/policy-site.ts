import { stringify } from "yaml";
import { labImage } from "../../lab/support/images";
import { addressIn } from "../../lab/support/own-site";
import { LabSite } from "../../lab/support/site";
import { server } from "./connections";

export const stack = "policies";
/** The container, which is the control plane and a worker. It also has the addresses `nas` and `internet`. */
export const solo = addressIn(stack, 11);
/** The virtual machine, which is the worker that enforces. */
export const guest = addressIn(stack, 50);
export const nas = "192.168.77.5";
/** @see RFC 5737 */
export const internet = "203.0.113.10";

const version = "v1.36.8";

const serving = (host: string, ...ports: number[]) => ({
  image: labImage("flannel"),
  entrypoint: ["perl", "/serve.pl", ...ports.map(String)],
  files: { "/serve.pl": server },
  memory: "128Mi",
  ports,
  host,
});

/** Another image that has Perl. */
export const failingVersion = {
  image: `registry.k8s.io/kube-proxy:${version}`,
  environment: { STATUS: "503" },
};

interface Variant {
  readonly networkPolicies: boolean;
  /** The machine's. @default absent: the site has only the container */
  readonly hostKey?: string;
  /** Further fields of that release. */
  readonly wiki?: object;
}

export function declareSite({ networkPolicies, hostKey, wiki }: Variant): void {
  const worker = hostKey ? "machine" : "solo";
  const machine = { class: "box", roles: ["worker"], address: guest, mesh: "10.66.0.50", hostKey };
  const inventory = {
    site: stack,
    classes: { box: { architecture: "amd64" } },
    hosts: {
      solo: { class: "box", roles: ["control-plane", "worker"], address: solo, mesh: "10.66.0.11" },
      // The taint spares the emulated processor Traefik and CoreDNS.
      ...(hostKey && { machine: { ...machine, taints: ["emulated:NoSchedule"] } }),
    },
    // `from: internet` needs a way in. Only peers would connect to the endpoint.
    mesh: { kind: "wireguard", network: "10.66.0.0/24", endpoint: "home.example.org" },
    kubernetes: { version, containerd: "2.3.8", parallelReleases: 8, networkPolicies },
    web: {
      ...{ domain: "home.internal", certificates: "own", from: "home" },
      forwardAuth: { url: "http://portal.portal.svc:8080/" },
    },
    releases: {
      blog: {
        programs: { blog: serving(worker, 8080), cache: serving(worker, 8080) },
        page: { name: "blog", port: 8080, from: "internet" },
        networkPolicy: { to: [nas] },
      },
      wiki: {
        ...serving(worker, 8080),
        page: { name: "wiki", port: 8080, login: {} },
        ...wiki,
      },
      db: {
        ...serving(worker, 8080, 9090),
        expose: { port: 9090 },
        networkPolicy: { from: ["blog", "hub"] },
      },
      portal: {
        ...serving(worker, 8080),
        page: { name: "portal", port: 8080, from: "internet" },
        networkPolicy: { toWebApps: true },
      },
      far: serving("solo", 8080),
      hub: { ...serving("solo", 8099), network: "host", user: 1000 },
    },
  };
  LabSite.declare(stack, stringify(inventory, { aliasDuplicateObjects: false }));
}
