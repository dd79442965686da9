import {
  type ValidationContext,
  type InventoryLayer,
  type Listener,
  tcp,
} from "#inventory/validate/contract";
import { allListeners } from "#inventory/validate/ports";
import type { Draft, DraftHost } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { isNode } from "#inventory/site";
import { ports as monitoringPorts } from "../../common/metrics-ports";
import { type ExposedPort, exposedPorts, entryHostsOf, isWebPort } from "./exposed-ports";
import { deadEndFindings, policyFindings } from "./validate-containers";

const allPorts = ({ inventory }: Draft): ExposedPort[] =>
  Object.entries(inventory.releases ?? {}).flatMap(([name, config]) => exposedPorts(name, config));

function listeningHosts({ hosts }: Draft, exposed: ExposedPort): readonly DraftHost[] {
  const nodes = exposed.nodePort === undefined ? hosts.filter(isNode) : [];
  return [...entryHostsOf(hosts, exposed), ...nodes];
}

/**
 * Only 80, 443 and node ports, to which others have to give way. Any other clash is reported once,
 * at the release.
 */
export function portsListeners(draft: Draft, host: DraftHost): Listener[] {
  return allPorts(draft).flatMap((exposed) => {
    const { release, port, nodePort } = exposed;
    return tcp(
      `releases.${release}`,
      ...(isWebPort(port) && listeningHosts(draft, exposed).includes(host) ? [port] : []),
      ...(nodePort !== undefined && isNode(host) ? [nodePort] : []),
    );
  });
}

/** Who has which port, so that each of thousands is looked up at once. */
interface PortUsers {
  /** The first entry with this port. */
  readonly byPort: ReadonlyMap<number, ExposedPort>;
  readonly byNodePort: ReadonlyMap<number | undefined, ExposedPort>;
  /** The daemons of the other layers, by the name of their host. */
  readonly listeners: ReadonlyMap<string, readonly Listener[]>;
}

function portUsers(
  draft: Draft,
  layers: readonly InventoryLayer[],
  all: readonly ExposedPort[],
): PortUsers {
  const others = layers.filter(({ listeners }) => listeners !== portsListeners);
  const lastFirst = all.toReversed();
  return {
    byPort: new Map(lastFirst.map((exposed) => [exposed.port, exposed])),
    byNodePort: new Map(lastFirst.map((exposed) => [exposed.nodePort, exposed])),
    listeners: new Map(draft.hosts.map((host) => [host.name, allListeners(draft, others, host)])),
  };
}

export function portsFindings(draft: Draft, { layers }: ValidationContext): Finding[] {
  const all = allPorts(draft);
  const users = portUsers(draft, layers, all);
  return [
    ...all.flatMap((exposed): Finding[] => {
      const { entry, path, field } = exposed;
      if ("web" in draft.inventory && isWebPort(entry.port!))
        return field === "port" ? [besideWeb(draft, exposed)] : [];
      const reason =
        tlsReason(draft, exposed, users) ??
        usedReason(exposed, users) ??
        takenReason(draft, exposed, users);
      return [
        ...(reason === undefined ? [] : [{ path: [...path, field], reason }]),
        ...nodePortFindings(exposed, users),
      ];
    }),
    ...deadEndFindings(draft),
    ...policyFindings(draft),
  ];
}

/** @returns whether a further release could expose a port to the home */
export function freePorts(draft: Draft, layers: readonly InventoryLayer[]) {
  const users = portUsers(draft, layers, allPorts(draft));
  return (port: number): boolean => {
    if ("web" in draft.inventory && isWebPort(port)) return false;
    const exposed = exposedPorts("", { expose: { port, from: "home" } })[0]!;
    return (usedReason(exposed, users) ?? takenReason(draft, exposed, users)) === undefined;
  };
}

function besideWeb({ inventory }: Draft, { release, service, path }: ExposedPort): Finding {
  const instead =
    inventory.releases?.[release]?.page !== undefined
      ? "remove this, since the release has a `page`"
      : path.at(-1) === "expose"
        ? `write \`page: { name: ${release}, service: ${service}, port: 80 }\` instead, with name and port of its Service`
        : "remove this, and give the release a `page`";
  return { path, reason: `\`web\` takes ports 80 and 443; ${instead}` };
}

const pagesAdvice = "write a `page` for each of them in place of `expose`, and a `web` section";

/** The Service keeps its port, whichever port is exposed to clients. */
function portAdvice({ port, nodePort, entry }: ExposedPort): string {
  return nodePort === undefined && entry.servicePort === undefined
    ? `write another, with \`servicePort: ${port}\``
    : "write another";
}

function tlsReason(draft: Draft, exposed: ExposedPort, { byPort }: PortUsers): string | undefined {
  const { entry, field, port } = exposed;
  if (field === "tlsNodePort") {
    if (entry.port === 80) return undefined;
    const mayMove = entry.port === 443 && (byPort.get(80)?.entry ?? entry) === entry;
    return `is for port 443 beside port 80; ${mayMove ? "write port: 80, or " : ""}remove this`;
  }
  const plain = port === 443 ? plainTwin(draft, exposed) : undefined;
  return (
    plain &&
    `passes TLS through, but releases.${plain} answers with plain HTTP from the same chart; ${pagesAdvice}`
  );
}

/**
 * Another release on port 80 that differs from this one only in its node port: one server does not
 * speak both HTTP and TLS on a port.
 */
function plainTwin(draft: Draft, own: ExposedPort): string | undefined {
  const containerOf = ({ release, nodePort }: ExposedPort) => {
    const { chart, version, values = {} } = draft.inventory.releases?.[release] ?? {};
    return JSON.stringify([chart, version, values]).replaceAll(String(nodePort), "");
  };
  if (own.nodePort === undefined) return undefined;
  return allPorts(draft).find(
    (other) =>
      other.release !== own.release &&
      other.port === 80 &&
      other.entry.tlsNodePort === undefined &&
      containerOf(other) === containerOf(own),
  )?.release;
}

function usedReason(exposed: ExposedPort, { byPort, byNodePort }: PortUsers): string | undefined {
  const { port, release } = exposed;
  const other = [byPort.get(port), byNodePort.get(port)].find((user) => user && user !== exposed);
  if (other === undefined) return undefined;
  const advice = isWebPort(port) && other.release !== release ? pagesAdvice : portAdvice(exposed);
  return `${port} is already used by releases.${other.release}; ${advice}`;
}

function takenReason(
  draft: Draft,
  exposed: ExposedPort,
  { listeners }: PortUsers,
): string | undefined {
  const { port } = exposed;
  if (isWebPort(port)) return undefined;
  for (const host of listeningHosts(draft, exposed)) {
    const who =
      listeners
        .get(host.name)!
        .find((listener) => listener.protocol === "tcp" && listener.port === port)?.who ??
      userInMesh(draft, host, port);
    if (who !== undefined)
      return `${port} is taken by ${who} on ${host.name}; ${portAdvice(exposed)}`;
  }
  return undefined;
}

/**
 * What listens on a host's mesh address only. kube-proxy would silently take over its connections.
 */
function userInMesh({ inventory }: Draft, { roles }: DraftHost, port: number): string | undefined {
  // Ceph's ms_bind_port_min and ms_bind_port_max.
  if (roles.includes("storage") && port >= 6800 && port <= 7568) return "Ceph (6800 to 7568)";
  const { exporter, balancer, ceph, prometheus, alertmanager, power, pods, probe } =
    monitoringPorts;
  const isMonitoringPort = [
    exporter,
    ...(roles.includes("load-balancer") ? [balancer] : []),
    ...(roles.includes("storage") ? [ceph] : []),
    ...(roles.includes("monitoring") ? [prometheus, alertmanager, power, pods, probe] : []),
  ].includes(port);
  return inventory.monitoring !== undefined && isMonitoringPort ? "monitoring" : undefined;
}

function nodePortFindings(exposed: ExposedPort, { byNodePort }: PortUsers): Finding[] {
  const { nodePort, entry, path, field } = exposed;
  if (nodePort === undefined) return [];
  const findings: Finding[] = (["service", "servicePort"] as const)
    .filter((key) => field === "port" && entry[key] !== undefined)
    .map((key) => ({
      path: [...path, key],
      reason: "has no effect with `nodePort`, which already selects a Service; remove this",
    }));
  const other = byNodePort.get(nodePort)!;
  if (other !== exposed)
    findings.push({
      path: [...path, field === "port" ? "nodePort" : field],
      reason: `${nodePort} is already used by releases.${other.release}; write another`,
    });
  return findings;
}
