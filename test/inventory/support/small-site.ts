import { layers } from "#components/layers";
import { examine, readSite } from "#inventory/read";
import { hostKey } from "./base";

const textsWith = (more: string) => ({
  inventory: {
    file: "site.yaml",
    text: `site: home
defaults: 2027
classes: { pc: { architecture: amd64 } }
hosts:
  nuc: { class: pc, address: 192.168.1.11, mesh: 10.66.0.1, hostKey: ${hostKey("A")}, roles: [control-plane, worker] }
  nas: { class: pc, address: 192.168.1.12, mesh: 10.66.0.2, hostKey: ${hostKey("B")}, roles: [worker] }
mesh: { kind: wireguard, network: 10.66.0.0/24 }
kubernetes: { version: v1.36.8, containerd: 2.2.0, parallelReleases: 2 }
${more}
`,
  },
});

/** Two nodes, and these further sections. */
export const smallSite = (more: string) => readSite(layers, textsWith(more));

/** The faults and then the warnings of that site. */
export function remarksOn(more: string): string[] {
  const { faults, warnings } = examine(layers, textsWith(more));
  return [
    ...faults.map(({ path, reason }) => `${path}: ${reason}`),
    ...warnings.map(({ path, reason }) => `warning: ${path}: ${reason}`),
  ];
}
