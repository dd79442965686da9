/**
 * kubeadm's addons as an API returns them. None of this is recorded: what a real API returns is
 * tested in the lab.
 */
import { objects } from "#components/kubernetes/live/addons/addon-objects";
import { recordAddons } from "#components/kubernetes/live/addons/addons";
import { access, FakeSession } from "./fake-session";

export interface Addon {
  readonly kind: string;
  readonly metadata: Readonly<Record<string, unknown>>;
  readonly [field: string]: unknown;
}

export const addon = (kind: string, name: string, fields: object = {}): Addon => ({
  apiVersion: "v1",
  kind,
  metadata: { name, namespace: "kube-system", uid: "1", resourceVersion: "2" },
  ...fields,
});

export const deployment = (replicas: number, annotations: object = {}) =>
  addon("Deployment", "coredns", {
    spec: {
      replicas,
      template: { metadata: { annotations }, spec: { containers: [{ name: "coredns" }] } },
    },
    status: { replicas },
  });

export const nameOf = ({ kind, metadata }: Addon) => `${kind}/${String(metadata["name"])}`;

const telling = [
  addon("ConfigMap", "coredns", { data: { Corefile: "." } }),
  addon("ConfigMap", "kube-proxy", { data: { "config.conf": "mode: iptables" } }),
  addon("ConfigMap", "kubelet-config", { data: { kubelet: "maxPods: 110\n" } }),
  deployment(2),
  addon("Service", "kube-dns", { spec: {} }),
];

/** All objects that are compared, in order. */
export const complete = objects.map(
  (name) =>
    telling.find((addon) => nameOf(addon) === name) ??
    addon(...(name.split("/") as [string, string])),
);

/** As the API lists them. */
export const list = (items: readonly Addon[]) => JSON.stringify({ kind: "List", items });

/** The record that a session makes of these addons. */
export async function recordOf(items: readonly Addon[]): Promise<Addon> {
  const session = new FakeSession({ a: { found: list(items) } });
  await recordAddons(session, access("a"));
  return JSON.parse(session.ran[0]!.stdin) as Addon;
}
