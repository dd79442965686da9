import type { Answer } from "#provider/kind";
import { kubeletCertificate } from "./certificates";
import { type Fields, fieldsOf, without } from "../api/fields";
import { type NodeInputs, settled } from "../inputs";
import { activeCluster, kubeconfigText } from "../api/kubeconfig";

/** With this file a node's kubelet finds the API and authenticates. */
export const kubeletConf = "kubelet.conf";

/** Those of a control plane's servers and its administrator, with embedded certificates. */
const servers = ["admin.conf", "controller-manager.conf", "scheduler.conf"] as const;

export const kubeconfigs = [kubeletConf, ...servers] as const;

/** What is wrong with a kubeconfig: "scheduler.conf: server https://192.0.2.9:6443". */
export interface KubeconfigFault {
  readonly file: string;
  readonly reason: string;
}

/**
 * Compares with the declaration and not with copies: everything else in a kubeconfig expires with
 * its certificate.
 *
 * @param answer with the facts of `read_kubeconfigs`
 * @param own "host:port" of the node's own API server; undefined for a worker. Since 1.36 kubeadm
 * points a control plane's kubelet to it; one that was upgraded from an earlier version uses the
 * common endpoint.
 */
export function kubeconfigFaults(
  { facts }: Pick<Answer, "facts">,
  { authority, endpoint }: Pick<NodeInputs, "authority" | "endpoint">,
  own?: string,
): KubeconfigFault[] {
  // A missing file of a server is reported as a missing certificate.
  const there = own === undefined ? [] : servers.filter((file) => facts[file] !== "");
  return [kubeletConf, ...there].flatMap((file) => {
    const text = facts[file];
    if (text === undefined) return [];
    const places =
      file === "admin.conf" ? [endpoint] : file === kubeletConf ? [own, endpoint] : [own];
    const { cluster, user } = inUse(text);
    const reason =
      clusterFault(cluster, places, authority) ??
      (file === kubeletConf ? kubeletFault(user) : serverFault(user));
    return reason === undefined ? [] : [{ file, reason }];
  });
}

/** The entries that a client would use; empty ones if there are none. */
function inUse(text: string): { readonly cluster: Fields; readonly user: Fields } {
  try {
    const { cluster, user } = activeCluster(text);
    return { cluster: fieldsOf(cluster), user: fieldsOf(user) };
  } catch {
    return { cluster: {}, user: {} };
  }
}

/**
 * Other fields can redirect a client too: a proxy, another TLS server name, or disabled
 * verification.
 */
function clusterFault(
  cluster: Fields,
  places: readonly (string | undefined)[],
  authority: string,
): string | undefined {
  const { server, "certificate-authority-data": trusted } = cluster;
  if (server === undefined) return "is missing or broken";
  if (!places.some((place) => server === `https://${place}`)) return `server ${String(server)}`;
  if (Buffer.from(String(trusted), "base64").toString().trim() !== authority.trim())
    return "trusts another CA";
  return added(cluster, "server", "certificate-authority-data");
}

function kubeletFault(user: Fields): string | undefined {
  if (user["client-certificate"] !== kubeletCertificate) return "uses another certificate";
  if (user["client-key"] !== kubeletCertificate) return "uses another key";
  return added(user, "client-certificate", "client-key");
}

/** Whether its certificate exists is checked elsewhere, with its expiry. */
function serverFault(user: Fields): string | undefined {
  if (!("client-key-data" in user)) return "has no key";
  return added(user, "client-certificate-data", "client-key-data");
}

/** Only names, since a value could be a secret. */
function added(entry: Fields, ...expected: readonly string[]): string | undefined {
  const names = Object.keys(without(entry, ...expected));
  return names.length === 0 ? undefined : `adds ${names.join(", ")}`;
}

/** "as made", or what is wrong. */
export function kubeconfigStatus(faults: readonly KubeconfigFault[]): string {
  return faults.length === 0
    ? settled.kubeconfigs
    : faults.map(({ file, reason }) => `${file}: ${reason}`).join(", ");
}

/** kubelet.conf, which has no secret: the certificate is in a file that the kubelet renews. */
export function renderKubeletConf(
  { cluster, node, authority, endpoint }: NodeInputs,
  own?: string,
): string {
  const place = {
    "certificate-authority-data": Buffer.from(authority).toString("base64"),
    server: `https://${own ?? endpoint}`,
  };
  const certificate = {
    "client-certificate": kubeletCertificate,
    "client-key": kubeletCertificate,
  };
  const user = `system:node:${node}`;
  const names = { cluster, user, context: `${user}@${cluster}` };
  return kubeconfigText({ cluster: place, user: certificate }, names);
}

/**
 * With this a host finds the API, trusts only the declared CA, and requests a kubelet's first
 * certificate.
 * @param token of the cluster, a secret
 * @see kubernetes.io, "TLS bootstrapping", section "Initial bootstrap authentication"
 */
export function renderBootstrap(
  { cluster, authority, endpoint }: NodeInputs,
  token: string,
): string {
  const place = {
    "certificate-authority-data": Buffer.from(authority).toString("base64"),
    server: `https://${endpoint}`,
  };
  const names = { cluster, user: cluster, context: cluster };
  return kubeconfigText({ cluster: place, user: { token } }, names);
}
