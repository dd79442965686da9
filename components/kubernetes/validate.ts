import { apiPort } from "../../inventory/api-port";
import { type Listener, type OwnNetwork, tcp } from "../../inventory/validate/contract";
import { clusterAdvice, rolesAdvice, roleWithoutSection } from "../../inventory/validate/roles";
import type { Draft, DraftHost } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { quoted } from "../../inventory/one-line";
import { isQualifiedName } from "../../inventory/schema/kubernetes";
import { isNode } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { apiName } from "../common/api-endpoint";
import { defaults } from "./schema";
import { vxlanPort } from "../host/firewall";

/** Ports of the cluster's own components. @see kubernetes.io, "Ports and Protocols" */
export function kubernetesListeners({ inventory }: Draft, { roles }: DraftHost): Listener[] {
  const controls = roles.includes("control-plane");
  return [
    ...(controls && inventory.kubernetes !== undefined ? tcp("the Kubernetes API", apiPort) : []),
    ...(controls ? [...tcp("etcd", 2379, 2380, 2381), ...tcp("Kubernetes", 10257, 10259)] : []),
    ...(isNode({ roles })
      ? [
          ...tcp("the kubelet", 10248, 10250),
          ...tcp("kube-proxy", 10249, 10256),
          { port: vxlanPort, protocol: "udp", who: "flannel" } as const,
        ]
      : []),
  ];
}

export function kubernetesNetworks({ inventory: { kubernetes } }: Draft): OwnNetwork[] {
  if (kubernetes === undefined) return [];
  const of = (field: "podNetwork" | "serviceNetwork", label: string): OwnNetwork => ({
    path: ["kubernetes", field],
    label,
    written: kubernetes[field],
    usual: defaults[field],
  });
  return [of("podNetwork", "the pod network"), of("serviceNetwork", "the service network")];
}

/**
 * Roles without the section and the section without roles; invalid keys of labels, duplicate taints
 * and roles, and labels and taints that cannot work.
 */
export function kubernetesFindings(draft: Draft): Finding[] {
  return [
    ...roleWithoutSection(draft, ["control-plane", "worker"], "kubernetes", clusterAdvice(draft)),
    ...withoutControlPlane(draft),
    ...withoutQuorum(draft),
    ...fieldFindings(draft),
    ...withoutNode(draft),
    ...apiNameClashes(draft),
  ];
}

function withoutControlPlane(draft: Draft): Finding[] {
  const { inventory, hosts, rolesKnown } = draft;
  const has = hosts.some(({ roles }) => roles.includes("control-plane"));
  if (!rolesKnown || has || inventory.kubernetes === undefined) return [];
  const reason = `no host has the role control-plane; give it to one (of three, any one may fail): ${rolesAdvice(draft, ["control-plane"], isNode)}`;
  return [{ path: ["kubernetes"], reason }];
}

/**
 * Without quorum, a host can neither be drained nor rejoin. Only `stopped` is refused: `offline`
 * merely states a fact.
 */
function withoutQuorum({ hosts, rolesKnown }: Draft): Finding[] {
  const members = hosts.filter(({ roles }) => roles.includes("control-plane"));
  const needed = Math.floor(members.length / 2) + 1;
  const on = members.filter(({ state }) => state === "present").length;
  if (!rolesKnown || on >= needed) return [];
  const reason =
    `stops the cluster, which needs ${needed} of its ${members.length} control planes; start another one first, or switch ` +
    `the whole site off with \`${command("power", "off --stack STACK")}\``;
  return members
    .filter(({ state }) => state === "stopped")
    .map(({ name }) => ({ path: ["hosts", name, "state"], reason }));
}

/** In every /etc/hosts, the API's name would resolve to that machine too. */
function apiNameClashes({
  inventory: { kubernetes, domain = "", ...inventory },
}: Draft): Finding[] {
  const name = apiName({ name: inventory.site ?? "" });
  if (kubernetes === undefined || name !== `api.${domain.toLowerCase()}`) return [];
  return (["hosts", "neighbours"] as const)
    .filter((section) => Object.hasOwn(inventory[section] ?? {}, "api"))
    .map((section) => ({
      path: [section, "api"],
      reason: `${name} is the cluster's API; choose another name`,
    }));
}

/** Labels and taints of hosts that are not nodes would silently do nothing. */
function withoutNode(draft: Draft): Finding[] {
  const { inventory, hosts, rolesKnown } = draft;
  if (!rolesKnown) return [];
  return (["classes", "hosts"] as const).flatMap((section) =>
    Object.entries(inventory[section] ?? {}).flatMap(([name, entry]) => {
      const its = hosts.filter(
        (host) => (section === "hosts" ? host.name : host.className) === name,
      );
      if (its.length === 0 || its.some(isNode)) return [];
      const none =
        section === "hosts" ? `${name} is not a node` : "no host of this class is a node";
      const join =
        section === "hosts"
          ? rolesAdvice(draft, ["worker"], (host) => host.name === name)
          : "add the role worker to the class";
      return (["labels", "taints"] as const)
        .filter((field) => Object.keys(entry?.[field] ?? []).length > 0)
        .map((field) => ({
          path: [section, name, field],
          reason: `${none} of the cluster, but only nodes have ${field}; remove them${inventory.kubernetes ? `, or ${join}` : ""}`,
        }));
    }),
  );
}

function fieldFindings({ inventory }: Draft): Finding[] {
  return (["classes", "hosts"] as const).flatMap((section) =>
    Object.entries(inventory[section] ?? {}).flatMap(([name, entry]) => [
      ...Object.keys(entry?.labels ?? {}).flatMap((key): Finding[] => {
        const reason = keyReason(key);
        return reason === undefined ? [] : [{ path: [section, name, "labels", key], reason }];
      }),
      ...duplicates(entry?.taints ?? [], [section, name, "taints"]),
      ...duplicates(entry?.roles ?? [], [section, name, "roles"]),
    ]),
  );
}

function keyReason(key: string): string | undefined {
  if (!isQualifiedName(key)) {
    return `${quoted(key)} is invalid; write name or example.org/name, of letters, digits and . _ - (not at the ends)`;
  }
  if (/^node-role\.kubernetes\.io\/(control-plane|worker|storage)$/.test(key))
    return "labels for roles are set automatically; remove it";
  return /^(beta\.)?kubernetes\.io\/(arch|hostname|os)$/.test(key)
    ? "the kubelet sets this label on every node; remove it"
    : undefined;
}

/**
 * A node can have only one taint per key and effect: a second one would replace the first in each
 * run.
 */
function duplicates(list: readonly (string | undefined)[], path: readonly string[]): Finding[] {
  const identity = (item: string) => item.replace(/=[^:]*/, "");
  const seen = new Set<string>();
  return list.flatMap((item, index): Finding[] => {
    if (item === undefined) return [];
    const repeated = seen.has(identity(item));
    seen.add(identity(item));
    return repeated
      ? [{ path: [...path, index], reason: `${item} is already in this list; keep one` }]
      : [];
  });
}
