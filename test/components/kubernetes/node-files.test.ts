/**
 * Which of a node's files are checked and repaired as a whole. The scripts run in the real shell,
 * on stand-in files.
 */
import { expect, test } from "vitest";
import { restoreManifests } from "#components/kubernetes/kinds/control-plane/repairing";
import {
  kubeletFilesStatus,
  staticPods,
  permissionsStatus,
} from "#components/kubernetes/live/node/node-files";
import { onNode } from "../../support/scripts";
import { access } from "./fake-session";
import { controlPlaneInputs } from "./node-inputs";
import { StandInHost } from "./stand-in-host";
import { needs } from "../../support/prerequisites";

needs("root");

const here = access("a");
const script = (text: string, vars = {}) => ({ text: onNode(text), vars });

const nodeFiles = [
  "admin.conf",
  "pki/ca.crt",
  "pki/ca.key",
  "pki/etcd/ca.key",
  "pki/sa.pub",
  "manifests/etcd.yaml",
  "manifests/somebody.yaml",
];
const standing = async (host: StandInHost) => {
  const { facts } = await host.probe(here, script("read_permissions"));
  return permissionsStatus(facts["permissions"]).replace(/\S*\/etc\//g, "");
};

test.each([
  ["as kubeadm leaves them", "chmod 0644 pki/ca.crt pki/sa.pub", "root's alone"],
  ["stricter than that", "chmod 0400 pki/* admin.conf", "root's alone"],
  ["a key that others may read", "chmod 0640 pki/etcd/ca.key", "pki/etcd/ca.key 0640 root:root"],
  [
    "several at once, by name",
    "chmod 0644 pki/ca.key manifests/etcd.yaml; chown 2 admin.conf",
    "admin.conf 0600 bin:root, manifests/etcd.yaml 0644 root:root, pki/ca.key 0644 root:root",
  ],
  ["a file that others may write", "chmod 0666 pki/ca.crt", "pki/ca.crt 0666 root:root"],
  ["a folder that others may write", "chmod 0777 pki", "pki 0777 root:root"],
  // Broken by: checking only the other folders. Whoever may write here can make the kubelet start
  // pods.
  ["the kubelet's folder for static pods", "chmod 0777 manifests", "manifests 0777 root:root"],
  ["somebody's own manifest", "chmod 0666 manifests/somebody.yaml", "root's alone"],
])("permissions of a node's files: %s", async (_, tampering, shown) => {
  const host = new StandInHost(
    {},
    Object.fromEntries(nodeFiles.map((path) => [`etc/${path}`, "text"])),
  );
  await host.run(here, script(`cd "$etc"; ${tampering}`));
  expect(await standing(host)).toBe(shown);
  await host.run(here, script("restrict_permissions"));
  expect(await standing(host)).toBe("root's alone");
  expect(host.text("etc/pki/ca.key")).toBe("text");
});

const kept = { "config.yaml": "a", "kubeadm-flags.env": "b" };
const kubelets = Object.fromEntries(
  Object.entries(kept).flatMap(([name, text]) => [
    [`kubelet/${name}`, text],
    [`own/kubelet/${name}`, text],
  ]),
);

// Broken by: checking only the expected files. The kubelet also reads a copy that an editor has
// left.
test.each([
  ["only kubeadm's", ["etcd.yaml", ".evil.yaml"], []],
  ["an editor's copy", ["etcd.yaml", "etcd.yaml~"], ["etcd.yaml~"]],
  ["somebody's own, with a space", ["my pod.yaml", "kube-apiserver.yaml"], ["my pod.yaml"]],
])("static pods: %s", async (_, names, foreign) => {
  const files = Object.fromEntries(names.map((name) => [`etc/manifests/${name}`, name]));
  const host = new StandInHost({}, { ...kubelets, ...files });
  const read = async () => {
    const { facts } = await host.probe(here, script("read_kubelet_files"));
    return kubeletFilesStatus(facts).replace(/\S*\/etc\//g, "");
  };
  const shown = foreign.map((name) => `manifests/${name} is undeclared`).join(", ");
  expect(await read()).toBe(shown || "as made");
  await host.run(here, script("restore_kubelet"));
  expect(await read()).toBe("as made");
  for (const name of names) {
    const folder = foreign.includes(name) ? "manifests.off" : "manifests";
    expect(host.text(`etc/${folder}/${name}`)).toBe(name);
  }
});

const manifestsIn = (folder: string) =>
  Object.fromEntries(staticPods.map((name) => [`${folder}/manifests/${name}.yaml`, name]));
const copies = { ...manifestsIn("own"), "own/manifests/evil.yaml": "evil" };

// Broken by: restoring whatever has a copy, into whatever has its name.
test.each([
  ["a manifest was edited", { ...manifestsIn("etc"), "etc/manifests/etcd.yaml": "evil" }, copies],
  ["all are gone", {}, copies],
  ["a folder took the place of one", { "etc/manifests/etcd.yaml/kept": "somebody's" }, copies],
  ["the copies are gone", manifestsIn("etc"), {}],
])("static pods are as kubeadm created them again after %s", async (_, live, kept) => {
  const host = new StandInHost({}, { ...live, ...kept });
  await restoreManifests(host, controlPlaneInputs);
  for (const [path, text] of Object.entries({ ...manifestsIn("etc"), ...manifestsIn("own") }))
    expect(host.text(path)).toBe(text);
  expect(host.text("etc/manifests/evil.yaml")).toBeUndefined();
});
