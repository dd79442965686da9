import { entryPointsOf } from "../../kubernetes/ingress-class";
import { urlOf, type WebPlan } from "./plan";
import { reservedPriority } from "./priority";
import { ingressPaths, routerAnnotation, traefik } from "./render";

/**
 * An Ingress that ranks just below the restricted routes of charts, and answers 503 from a Service
 * without pods. Such a route exists only once its release is ready, and Traefik disables it while
 * its Service or a middleware is missing. The chart's own Ingress would serve everybody in the
 * meantime.
 */
export function renderFallback({ guarded, acme, outside }: WebPlan) {
  const metadata = { name: "fallback", namespace: traefik };
  const backend = { service: { name: metadata.name, port: { number: 80 } } };
  const annotations = {
    // With ACME, the path of challenges is not redirected to HTTPS. With DNS-01, no other route of
    // Croft takes it.
    [`${routerAnnotation}.entrypoints`]: [
      ...(acme?.dns ? ["http"] : []),
      ...entryPointsOf(outside.hasTunnel),
    ].join(","),
    [`${routerAnnotation}.priority`]: String(reservedPriority),
    "pulumi.com/skipAwait": "true",
  };
  const rules = [...guarded]
    .sort((left, right) => (urlOf(left) < urlOf(right) ? -1 : 1))
    .map((route) => ({ host: route.host, http: { paths: ingressPaths(route, backend) } }));
  return {
    service: { metadata, spec: { ports: [{ port: 80 }] } },
    ingress: { metadata: { ...metadata, annotations }, spec: { ingressClassName: traefik, rules } },
  };
}
