/** Where a chart's Ingresses and Services lead. Both the plans and the post-renderer ask this. */
import { annotationsOf, type Fields, fieldsOf } from "../../kubernetes/live/api/fields";
import type { Released } from "../kinds/release-objects/manifest";
import { at, hookEventsOf, ingressClassOf, listAt } from "./objects";
import type { ChartService, IngressRule } from "./rendering";

/** Those of ingress-nginx, NGINX and HAProxy. Traefik ignores them. */
const foreignAuthAnnotation =
  /\/(auth-(type|url|tls-secret)|basic-auth-secret|jwt-key|(white|allow)list-source-range)$/;

export function serviceOf(service: Released): ChartService {
  return {
    name: service.metadata.name,
    selector: fieldsOf(at(service, "spec.selector")) as Record<string, string>,
    ...(["NodePort", "LoadBalancer"].includes(String(at(service, "spec.type"))) && {
      isPublished: true,
    }),
    ports: listAt(service, "spec.ports").map(({ name = "", port, targetPort = port }) => ({
      name: String(name),
      port: Number(port),
      target: targetPort as number | string,
    })),
  };
}

export function rulesOf(ingress: Released, services: readonly ChartService[]): IngressRule[] {
  const foreignAuth = Object.keys(annotationsOf(ingress)).find((it) =>
    foreignAuthAnnotation.test(it),
  );
  const ruleOf = (host: unknown, { path, backend }: Fields): IngressRule => {
    const service = String(at(backend, "service.name"));
    const { number, name } = fieldsOf(at(backend, "service.port"));
    const named = services
      .find((one) => one.name === service)
      ?.ports.find((one) => one.name === name);
    const className = ingressClassOf(ingress);
    return {
      ingress: String(at(ingress, "metadata.name")),
      ...(hookEventsOf(ingress) !== "" && { isHook: true }),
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
      listAt(rule, "http.paths").map((one) => ruleOf(rule["host"], one)),
    ),
    ...(backend === undefined ? [] : [ruleOf("*", { backend })]),
  ];
}

/** A port of a Service. One that is not known may be any. */
export type Backend = Pick<IngressRule, "service" | "port">;

/** Whether both may lead to the same port of the same pods, as a headless Service and its ordinary twin do. */
export function isSameBackend(
  one: Backend,
  other: Backend,
  services: readonly ChartService[],
): boolean {
  const resolve = ({ service, port }: Backend) => {
    const found = services.find(({ name }) => name === service);
    return {
      labels: Object.entries(found?.selector ?? {}).map((label) => label.join("=")),
      target: found?.ports.find((it) => it.port === port)?.target ?? port,
    };
  };
  const [a, b] = [resolve(one), resolve(other)];
  const isSubset = (few: string[], all: string[]) =>
    few.length > 0 && few.every((label) => all.includes(label));
  if (one.service === other.service)
    return a.target === b.target || one.port === undefined || other.port === undefined;
  return (
    (isSubset(a.labels, b.labels) || isSubset(b.labels, a.labels)) &&
    (a.target === b.target || one.port === other.port)
  );
}

/** The logins of a namespace. */
export interface Logins {
  /** Those of its routes that have a login. */
  readonly backends: readonly Backend[];
  /** Croft's restricted routes, which get all requests below them: "wiki.home.internal/api/". */
  readonly outranking: readonly string[];
}

/** Whether requests reach an application by this rule that would have to pass its login otherwise. */
export const bypassesLogin = (
  rule: IngressRule,
  { backends, outranking }: Logins,
  services: readonly ChartService[],
): boolean =>
  !outranking.some((prefix) => `${rule.host}${rule.path}/`.startsWith(prefix)) &&
  backends.some((backend) => isSameBackend(rule, backend, services));
