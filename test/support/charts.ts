/** Small charts for tests, and an inventory with one node for them. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { stringify } from "yaml";
import { hostKey } from "./stacks";

/** Replaces a folder by these files. What is not text is written as YAML. */
export function writeFolder(
  folder: string,
  files: Readonly<Record<string, string | object>>,
): void {
  rmSync(folder, { recursive: true, force: true });
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), typeof content === "string" ? content : stringify(content));
  }
}

export const chartYaml = (name: string, version = "1.0.0") => ({
  "Chart.yaml": { apiVersion: "v2", name, version },
});

export const chartInventory = (releases: object, sections: object = {}) => ({
  site: "home",
  defaults: 2027,
  classes: { pc: { architecture: "amd64" }, pi: { architecture: "arm64" } },
  hosts: {
    one: {
      class: "pc",
      roles: ["control-plane", "worker"],
      address: "192.0.2.11",
      mesh: "10.66.0.11",
      hostKey: hostKey("one"),
    },
  },
  mesh: { kind: "wireguard", network: "10.66.0.0/24" },
  kubernetes: { version: "v1.36.8", containerd: "2.2.0", parallelReleases: 2 },
  releases,
  ...sections,
});

export const deployment = (name: string, image: string, spec: object = {}, pod: object = {}) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name },
  spec: {
    ...spec,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name: "app", image }], ...pod },
    },
  },
});

/** Its objects have these fields in their `spec`. */
export function crd(kind: string, fields: readonly string[], version = "v1") {
  const plural = `${kind.toLowerCase()}s`;
  const spec = {
    type: "object",
    properties: Object.fromEntries(fields.map((field) => [field, { type: "string" }])),
  };
  const schema = { openAPIV3Schema: { type: "object", properties: { spec } } };
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.example.test` },
    spec: {
      group: "example.test",
      scope: "Namespaced",
      names: { kind, plural },
      versions: [{ name: version, served: true, storage: true, schema }],
    },
  };
}
