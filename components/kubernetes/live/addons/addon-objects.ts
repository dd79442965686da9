import { isMapping } from "#inventory/is-mapping";
import {
  type Dns,
  dnsDeployment,
  type DnsPlacement,
  dnsService,
  placementOf,
  preferringSameNode,
  withPlacement,
} from "./dns";
import { annotated, annotationsOf, type Fields, fieldsOf, without } from "../api/fields";
import { differingFields } from "../api/differences";

/** Some of the objects that kubeadm creates in the cluster. */
interface Part {
  /** The phase of `kubeadm init` that creates them; it needs the configuration as well. */
  readonly phase: string;
  readonly objects: readonly string[];
}

/**
 * kubeadm's addons, without which no service has a name or an address, and the configuration and
 * permissions that later joins, repairs and upgrades need.
 */
export const parts: readonly Part[] = [
  {
    phase: "addon coredns",
    objects: [
      "ServiceAccount/coredns",
      "ClusterRole/system:coredns",
      "ClusterRoleBinding/system:coredns",
      "ConfigMap/coredns",
      "Deployment/coredns",
      "Service/kube-dns",
    ],
  },
  {
    phase: "addon kube-proxy",
    objects: [
      "ServiceAccount/kube-proxy",
      "ClusterRoleBinding/kubeadm:node-proxier",
      "Role/kube-proxy",
      "RoleBinding/kube-proxy",
      "ConfigMap/kube-proxy",
      "DaemonSet/kube-proxy",
    ],
  },
  {
    phase: "upload-config all",
    objects: [
      "ConfigMap/kubeadm-config",
      "Role/kubeadm:nodes-kubeadm-config",
      "RoleBinding/kubeadm:nodes-kubeadm-config",
      "ConfigMap/kubelet-config",
      "Role/kubeadm:kubelet-config",
      "RoleBinding/kubeadm:kubelet-config",
    ],
  },
  {
    phase: "bootstrap-token --skip-token-print",
    objects: [
      "ClusterRole/kubeadm:get-nodes",
      "ClusterRoleBinding/kubeadm:get-nodes",
      "ClusterRoleBinding/kubeadm:kubelet-bootstrap",
      "ClusterRoleBinding/kubeadm:node-autoapprove-bootstrap",
      "ClusterRoleBinding/kubeadm:node-autoapprove-certificate-rotation",
    ],
  },
];

export const objects = parts.flatMap((part) => part.objects);

/** The service accounts of the workloads. */
export const accounts = ["kube-system/coredns", "kube-system/kube-proxy"];

/** What a control plane uploads again when its configuration has changed. */
export const joinConfiguration = ["ConfigMap/kubeadm-config", "ConfigMap/kubelet-config"];

/** The cluster DNS's configuration, in its key "Corefile". */
export const corefileMap = "ConfigMap/coredns";

/**
 * Records the objects as kubeadm created them. It is in the cluster, since any control plane may
 * have to read it.
 */
export const addonRecord = "ConfigMap/croft-addons";

/** What is wrong with the objects; all fields are empty if nothing is. */
export interface Faults {
  readonly missing: readonly string[];
  /** The objects as they should be, by name. */
  readonly edited: Readonly<Record<string, Fields>>;
  /** "Deployment/coredns spec.replicas: 0, created as 2" */
  readonly edits: readonly string[];
  /** Objects that the record does not contain. */
  readonly unknown: readonly string[];
}

/**
 * @param found a List of the objects and the record, as the API returns it
 * @param dns what is to differ from what kubeadm created
 */
export function faultsOf(found: string, dns: Dns): Faults {
  const live = listed(found);
  const recorded = recordedIn(live.get(addonRecord));
  const there = objects.filter((name) => live.has(name));
  const createdAs = (name: string) => {
    if (name === corefileMap && dns.corefile !== "")
      return { ...asCreated(live.get(name)!), data: { Corefile: dns.corefile } };
    const created = recorded[name];
    if (!isMapping(created)) return created;
    if (name === dnsDeployment) return withPlacement(created, dns);
    return name === dnsService && dns.dnsHosts > 1 ? preferringSameNode(created) : created;
  };
  const differing = there.flatMap((name) => {
    const [is, created] = [live.get(name)!, createdAs(name)];
    if (!isMapping(created)) return [];
    const fields = Object.entries(differingFields(withoutOthers(is, created), created, "created"));
    return fields.length === 0 ? [] : [{ name, wanted: withOthers(is, created), fields }];
  });
  return {
    missing: objects.filter((name) => !live.has(name)),
    edited: Object.fromEntries(differing.map(({ name, wanted }) => [name, wanted])),
    edits: differing.flatMap(({ name, fields }) =>
      fields.map(([path, description]) => `${name} ${path}: ${description}`),
    ),
    unknown: there.filter((name) => !isMapping(createdAs(name))),
  };
}

/**
 * The cluster's DNS as it is; what is missing counts as declared.
 * @param found as for {@link faultsOf}
 */
export function dnsIn(found: string, declared: Dns): Dns {
  const live = listed(found);
  const text = fieldsOf(live.get(corefileMap)?.["data"])["Corefile"];
  const deployment = live.get(dnsDeployment);
  return {
    corefile: declared.corefile !== "" && typeof text === "string" ? text : declared.corefile,
    ...(deployment === undefined ? placementIn(declared) : placementOf(deployment)),
  };
}

/** Without the other fields that the argument may have. */
export const placementIn = ({ dnsHosts, dnsTolerations }: Dns): DnsPlacement => ({
  dnsHosts,
  ...(dnsTolerations && { dnsTolerations }),
});

/**
 * The manifest of a record with the objects as they are now.
 * @param found as for {@link faultsOf} @param only these; the others keep their entries
 */
export function recordOf(found: string, only: readonly string[] = objects): string {
  const live = listed(found);
  const taken = only.filter((name) => live.has(name));
  const createdAs = (name: string) => {
    const created = asCreated(live.get(name)!);
    if (name === dnsDeployment) return withPlacement(created, { dnsHosts: 1 });
    return name === dnsService
      ? { ...created, spec: without(fieldsOf(created["spec"]), "trafficDistribution") }
      : created;
  };
  const recorded = {
    ...recordedIn(live.get(addonRecord)),
    ...Object.fromEntries(taken.map((name) => [name, createdAs(name)])),
  };
  const [kind, name] = addonRecord.split("/");
  return JSON.stringify({
    apiVersion: "v1",
    kind,
    metadata: { name, namespace: "kube-system" },
    data: { objects: JSON.stringify(recorded) },
  });
}

/** @param json a List, one object, or "" for none @returns the objects by "Kind/name" */
function listed(json: string): Map<string, Fields> {
  const top = fieldsOf(json === "" ? undefined : JSON.parse(json));
  const items = top["kind"] === "List" ? (top["items"] as Fields[]) : [top].filter(isNamed);
  return new Map(items.map((item) => [nameOf(item), item]));
}

const isNamed = (object: Fields) => fieldsOf(object["metadata"])["name"] !== undefined;

function nameOf(object: Fields): string {
  return `${String(object["kind"])}/${String(fieldsOf(object["metadata"])["name"])}`;
}

function recordedIn(object: Fields | undefined): Fields {
  const text = fieldsOf(object?.["data"])["objects"];
  try {
    return fieldsOf(JSON.parse(String(text)));
  } catch {
    // If somebody has broken the record, it is rewritten.
    return {};
  }
}

/** Annotations that controllers write, and one that kubectl keeps for itself. */
const counted = [
  "deployment.kubernetes.io/revision",
  "deprecated.daemonset.template.generation",
  "kubectl.kubernetes.io/last-applied-configuration",
];

/**
 * Without what servers and controllers write, and without the annotation of
 * `kubectl rollout restart`.
 */
function asCreated(object: Fields): Fields {
  const { name, namespace, labels } = fieldsOf(object["metadata"]);
  const bare = { ...without(object, "status"), metadata: { name, namespace, labels } };
  const created = annotated(bare, without(annotationsOf(object), ...counted));
  const spec = fieldsOf(object["spec"]);
  const { template } = spec;
  if (!isMapping(template)) return created;
  const marks = without(annotationsOf(template), "kubectl.kubernetes.io/restartedAt");
  return { ...created, spec: { ...spec, template: annotated(template, marks) } };
}

/**
 * A live object without the annotations that others have added since it was created: those are
 * theirs.
 */
function withoutOthers(live: Fields, created: Fields): Fields {
  const own = annotationsOf(created);
  const others = Object.keys(annotationsOf(live)).filter((key) => !(key in own));
  return annotated(asCreated(live), without(annotationsOf(live), ...others));
}

/** As created, plus others' annotations, because the whole object is replaced. */
function withOthers(live: Fields, created: Fields): Fields {
  return annotated(created, { ...annotationsOf(live), ...annotationsOf(created) });
}
