/** Where a chart's Ingresses and Services lead. Both the plans and the post-renderer ask this. */
import { annotationsOf, type Fields, fieldsOf } from "../../kubernetes/live/api/fields";
import type { Released } from "../live/manifest";
import { audienceAnnotation } from "../../kubernetes/ingress-class";
import {
  at,
  containersOf,
  hookEventsOf,
  ingressClassOf,
  isDeclaredStopped,
  listAt,
  podSpecOf,
  podTemplateOf,
} from "./objects";
import type { ChartService, IngressRule } from "./rendering";

/** Those of ingress-nginx, NGINX and HAProxy. Traefik ignores them. */
const foreignAuthAnnotation =
  /\/(auth-(type|url|tls-secret)|basic-auth-secret|jwt-key|(white|allow)list-source-range)$/;

/** @param objects all of its chart's, where its pods matter */
export function serviceOf(service: Released, objects: readonly Released[] = []): ChartService {
  const selector = fieldsOf(at(service, "spec.selector")) as Record<string, string>;
  const workloads = objects.filter((object) => selects(selector, object));
  const type = String(at(service, "spec.type"));
  const isPublished =
    ["NodePort", "LoadBalancer"].includes(type) || listAt(service, "spec.externalIPs").length > 0;
  const isIdle =
    type === "ExternalName" || (workloads.length > 0 && workloads.every(isDeclaredStopped));
  return {
    name: service.metadata.name,
    selector,
    ...(isPublished && { isPublished }),
    ...(isIdle && { isIdle }),
    ports: listAt(service, "spec.ports").map(
      ({ name = "", port, targetPort = port, protocol, nodePort }) => {
        const [hostPort] = workloads.flatMap((workload) => hostPortOf(workload, targetPort) ?? []);
        return {
          name: String(name),
          port: Number(port),
          target: targetPort as number | string,
          ...(Boolean(protocol) && protocol !== "TCP" && { isNotTcp: true as const }),
          ...(Boolean(nodePort) && { nodePort: Number(nodePort) }),
          ...(hostPort && { hostPort }),
        };
      },
    ),
  };
}

function selects(selector: ChartService["selector"], workload: Released): boolean {
  const labels = fieldsOf(at(podTemplateOf(workload), "metadata.labels"));
  const entries = Object.entries(selector);
  return entries.length > 0 && entries.every(([key, value]) => labels[key] === value);
}

function hostPortOf(workload: Released, target: unknown): number | undefined {
  const declared = containersOf(workload)
    .flatMap((container) => listAt(container, "ports"))
    .find(({ name, containerPort }) => name === target || containerPort === target);
  const isInHostNetwork = podSpecOf(workload)["hostNetwork"] === true;
  return (
    Number(isInHostNetwork ? (declared?.["containerPort"] ?? target) : declared?.["hostPort"]) ||
    undefined
  );
}

export function rulesOf(ingress: Released, services: readonly ChartService[]): IngressRule[] {
  const foreignAuth = Object.keys(annotationsOf(ingress)).find((annotation) =>
    foreignAuthAnnotation.test(annotation),
  );
  const ruleOf = (host: unknown, { path, backend }: Fields): IngressRule => {
    const service = String(at(backend, "service.name"));
    const { number, name } = fieldsOf(at(backend, "service.port"));
    const named = services
      .find((candidate) => candidate.name === service)
      ?.ports.find((port) => port.name === name);
    const className = ingressClassOf(ingress);
    return {
      ingress: String(at(ingress, "metadata.name")),
      ...(hookEventsOf(ingress) !== "" && { isHook: true }),
      ...(hookEventsOf(ingress) !== "" &&
        annotationsOf(ingress)[audienceAnnotation] === "internet" && { isPublicHook: true }),
      ...(foreignAuth && { foreignAuth }),
      className,
      host: String(host || "*"),
      path: String(path || "/"),
      service,
      port: Number(number) || named?.port,
    };
  };
  const backend = at(ingress, "spec.defaultBackend");
  return [
    ...listAt(ingress, "spec.rules").flatMap((rule) =>
      listAt(rule, "http.paths").map((path) => ruleOf(rule["host"], path)),
    ),
    ...(backend === undefined ? [] : [ruleOf("*", { backend })]),
  ];
}

/** A port of a Service. One that is not known may be any. */
export type Backend = Pick<IngressRule, "service" | "port">;

/**
 * Whether both may lead to the same port of the same pods, as a headless Service and its ordinary
 * twin do.
 */
export function isSameBackend(
  backend: Backend,
  other: Backend,
  services: readonly ChartService[],
): boolean {
  const resolve = ({ service, port }: Backend) => {
    const found = services.find(({ name }) => name === service);
    return {
      labels: Object.entries(found?.selector ?? {}).map((label) => label.join("=")),
      target: found?.ports.find((candidate) => candidate.port === port)?.target ?? port,
    };
  };
  const [a, b] = [resolve(backend), resolve(other)];
  const isSubset = (few: string[], all: string[]) =>
    few.length > 0 && few.every((label) => all.includes(label));
  if (backend.service === other.service)
    return a.target === b.target || backend.port === undefined || other.port === undefined;
  return (
    (isSubset(a.labels, b.labels) || isSubset(b.labels, a.labels)) &&
    (a.target === b.target || backend.port === other.port)
  );
}

/** The logins of a namespace. */
export interface Logins {
  /** Those of its routes that have a login. */
  readonly backends: readonly Backend[];
  /** Croft's restricted routes, which get all requests below them: "wiki.home.internal/api/". */
  readonly outranking: readonly string[];
}

/**
 * Whether requests reach an application by this rule that would have to pass its login otherwise.
 */
export const bypassesLogin = (
  rule: IngressRule,
  { backends, outranking }: Logins,
  services: readonly ChartService[],
): boolean =>
  !outranking.some((prefix) => `${rule.host}${rule.path}/`.startsWith(prefix)) &&
  backends.some((backend) => isSameBackend(rule, backend, services));
