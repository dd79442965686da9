/**
 * What Traefik answers on a tunnel's entry point besides the public routes. The middleware `home`
 * cannot decide there, since the connector is a pod, and so at home.
 */
import { tunnelEntryPoint } from "../../kubernetes/ingress-class";
import type { WebAppPlan } from "./plan";
import { ingressName, ingressPaths, labels, routerAnnotations, traefik } from "./render";

/** The middleware that answers 403 to everybody. */
export const refusal = "nobody";

const { name, port } = tunnelEntryPoint;

/** Where the connector sends its requests. */
export const tunnelUrl = `https://${name}.${traefik}`;

export const tunnelService = {
  // Pulumi would wait for the pod of a node that is off.
  metadata: { name, namespace: traefik, annotations: { "pulumi.com/skipAwait": "true" } },
  spec: {
    selector: labels,
    ports: [{ port: 443, targetPort: port }],
    trafficDistribution: "PreferSameNode",
  },
};

/** An Ingress needs one, although no request gets past the middleware. */
const backend = { service: { name, port: { number: 443 } } };

function refusing(
  ingress: string,
  priority: number,
  rule: { host?: string; paths: ReturnType<typeof ingressPaths<typeof backend>> },
) {
  const { paths, ...host } = rule;
  const annotations = {
    ...routerAnnotations([name], [refusal], priority),
    "pulumi.com/skipAwait": "true",
  };
  return {
    metadata: { name: ingress, namespace: traefik, annotations },
    spec: { ingressClassName: traefik, rules: [{ ...host, http: { paths } }] },
  };
}

/**
 * Refuses what no route on this entry point takes, so that a visitor cannot tell a private name
 * from an unknown one.
 */
export const refusingOthers = refusing(name, 1, {
  paths: [{ path: "/", pathType: "Prefix", backend }],
});

/**
 * Refuses a private route at its own priority. A public one above it would otherwise get its
 * requests.
 */
export const renderRefusal = (app: WebAppPlan) =>
  refusing(`${ingressName(app)}-${name}`, app.priority, {
    host: app.host,
    paths: ingressPaths(app, backend),
  });
