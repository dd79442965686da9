import { isDeepStrictEqual } from "node:util";
import { differingFields } from "#components/kubernetes/live/api/differences";
import type { Fields } from "#components/kubernetes/live/api/fields";
import type { core, EndpointSlice, FromApi, Metadata } from "#components/kubernetes/live/api/types";
import type { ServicePlan } from "../../plan";
import type { EntrancesInputs } from "./resource";

/** Its value is the name of the release. */
export const ownerLabel = "croft.internal/entrance-of";

type ServicePort = FromApi<core.v1.ServicePort, "protocol" | "port" | "targetPort">;

/** The fields of a Service that matter here. */
export interface Service {
  readonly metadata: Metadata;
  readonly spec: {
    readonly selector?: Readonly<Record<string, string>>;
    readonly ports?: readonly ServicePort[];
    readonly [field: string]: unknown;
  };
  readonly status?: FromApi<core.v1.ServiceStatus>;
}

type Declared = Pick<EntrancesInputs, "release" | "entrances">;

const named = (services: readonly Service[], name: string) =>
  services.find(({ metadata }) => metadata.name === name);

const tcpPorts = ({ spec }: Service) => spec.ports?.filter((port) => port.protocol === "TCP") ?? [];

const isLocal = (planned: ServicePlan) =>
  "address" in planned && planned.externalTrafficPolicy === "Local";

/** Why the release's own Services cannot be exposed as declared, with what to write instead. */
export function obstacles(declared: Declared, live: readonly Service[]): string[] {
  const ofPorts = portObstacles(declared, live);
  return ofPorts.length > 0 ? ofPorts : selectorObstacles(declared, live);
}

/**
 * MetalLB lets Services with the policy Local share an address only if their selectors are
 * identical.
 * @see MetalLB, `BackendKey` in internal/allocator/k8salloc
 */
function selectorObstacles({ release, entrances }: Declared, live: readonly Service[]): string[] {
  const [first, ...others] = Object.values(entrances)
    .filter(isLocal)
    .map(({ service }) => named(live, service)!);
  return others
    .filter(({ spec }) => !isDeepStrictEqual(spec.selector, first!.spec.selector))
    .map(
      ({ metadata }) =>
        `releases.${release}.externalTrafficPolicy: the Services ${first!.metadata.name} and ${metadata.name} have ` +
        "different selectors, so they cannot share an address with Local; write one of them in `atAddress`, or remove this",
    );
}

/**
 * With the policy Local, only a node that has both a speaker and a pod of the Service announces the
 * address.
 * @param placed those of the namespace
 * @see MetalLB, `ShouldAnnounce` in speaker/layer2_controller.go
 */
export function placementObstacles(
  { release, entrances }: Declared,
  placed: readonly EndpointSlice[],
): string[] {
  return Object.values(entrances).flatMap((planned) => {
    const away = ("address" in planned && planned.away) || [];
    const nodes = placed
      .filter(({ metadata }) => metadata.labels?.["kubernetes.io/service-name"] === planned.service)
      .flatMap(({ endpoints }) => endpoints ?? [])
      .flatMap(({ nodeName }) => nodeName ?? []);
    if (nodes.length === 0 || !nodes.every((node) => away.includes(node))) return [];
    return [
      `releases.${release}.externalTrafficPolicy: the pods of ${planned.service} run only on ` +
        `${[...new Set(nodes)].join(" and ")}, outside the network of the address, so no node announces it with Local; ` +
        "keep them on a worker at home, with `host` or the chart's node selector, or remove this",
    ];
  });
}

function portObstacles({ release, entrances }: Declared, live: readonly Service[]): string[] {
  const users = new Map<string, string>();
  return Object.values(entrances).flatMap((planned) => {
    const { service } = planned;
    const source = named(live, service);
    const field = `releases.${release}.${"address" in planned ? "address" : "expose"}: the Service ${service}`;
    if (source === undefined) return [`${field} does not exist`];
    if (source.spec.selector === undefined || source.spec.ports === undefined)
      return [`${field} has no selector or no ports; name one that leads to pods`];
    if ("address" in planned)
      return portsOf(planned, source).flatMap(({ protocol, port }) => {
        const key = `${protocol} port ${port}`;
        const other = users.get(key);
        users.set(key, service);
        return other
          ? [`${field} has ${key} like ${other}; write one of them in \`atAddress\``]
          : [];
      });
    const has = tcpPorts(source).map(({ port }) => port);
    const advice =
      has.length === 0
        ? "give the release an `address` for UDP"
        : `write ${has.join(" or ")} as \`servicePort\``;
    return Object.values(planned.ports)
      .filter((port) => !has.includes(port))
      .map((port) => `${field} has no TCP port ${port}; ${advice}`);
  });
}

/** The Services as they should be. @param live those of the namespace, without `obstacles` */
export function renderServices({ release, entrances }: Declared, live: readonly Service[]) {
  return Object.entries(entrances).map(([name, planned]) => {
    const source = named(live, planned.service)!;
    const own = "address" in planned;
    const annotations: Record<string, string> = own
      ? { "metallb.io/loadBalancerIPs": planned.address, "metallb.io/allow-shared-ip": release }
      : {};
    const addresses = own ? [planned.address] : planned.nodes;
    return {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name, labels: { [ownerLabel]: release }, annotations },
      spec: {
        type: "LoadBalancer",
        // No controller knows this class, so the status is Croft's to write, and kube-proxy serves
        // the addresses in it.
        // @see kubernetes.io, "Kubernetes v1.36: Deprecation and removal of Service ExternalIPs"
        loadBalancerClass: own ? undefined : "croft.internal/nodes",
        allocateLoadBalancerNodePorts: false,
        externalTrafficPolicy: isLocal(planned) ? "Local" : "Cluster",
        // Listed explicitly, so that a value that somebody has set shows as drift.
        loadBalancerSourceRanges: undefined,
        sessionAffinity: source.spec["sessionAffinity"],
        selector: source.spec.selector!,
        ports: portsOf(planned, source).map(({ protocol, port, targetPort }) => ({
          name: `${protocol.toLowerCase()}-${port}`,
          protocol,
          port,
          targetPort,
        })),
      },
      status: { loadBalancer: { ingress: addresses.map((ip) => ({ ip })) } },
    };
  });
}

function portsOf(planned: ServicePlan, source: Service): readonly ServicePort[] {
  if ("address" in planned)
    return source.spec.ports!.filter(
      ({ protocol, port }) => protocol !== "TCP" || !planned.except?.includes(port),
    );
  return Object.entries(planned.ports).map(([port, inner]) => ({
    ...tcpPorts(source).find((port) => port.port === inner)!,
    port: Number(port),
  }));
}

/** Names of the Services that were created for this release. */
export function createdFor(release: string, live: readonly Service[]): string[] {
  return live.flatMap(({ metadata }) =>
    metadata.labels?.[ownerLabel] === release ? [metadata.name] : [],
  );
}

/** What is not as declared, one sentence each. */
export function differences(declared: Declared, live: readonly Service[]): string[] {
  const impossible = obstacles(declared, live);
  if (impossible.length > 0) return impossible;
  const addressesOf = ({ status }: Service) =>
    status?.loadBalancer?.ingress?.map(({ ip }) => ip).join(", ");
  const declaredOf = (wanted: object, found: Fields = {}) =>
    Object.fromEntries(Object.keys(wanted).map((key) => [key, found[key]]));
  return [
    ...renderServices(declared, live).flatMap((wanted) => {
      const { name, labels, annotations } = wanted.metadata;
      const found = named(live, name);
      if (found === undefined) return [`${name} is missing`];
      const current = {
        labels: declaredOf(labels, found.metadata.labels),
        annotations: declaredOf(annotations, found.metadata.annotations),
        spec: declaredOf(wanted.spec, found.spec),
      };
      const fields = differingFields(
        current,
        { labels, annotations, spec: wanted.spec },
        "declared",
      );
      const edits = Object.entries(fields).map(([path, text]) => `${name} ${path}: ${text}`);
      if (edits.length > 0) return edits;
      const addresses = addressesOf(wanted);
      return addressesOf(found) === addresses ? [] : [`${name} is not at ${addresses}`];
    }),
    ...createdFor(declared.release, live)
      .filter((name) => !(name in declared.entrances))
      .map((name) => `${name} is not declared`),
  ];
}
