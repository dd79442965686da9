import { stringify } from "yaml";
import type { OutsidePlan } from "./plan";
import { outsideRoutes, traefik } from "./render";

/**
 * The ConfigMap with Traefik's routes to web apps outside the cluster. An Ingress can neither restrict client addresses
 * nor skip the verification of a backend's certificate.
 * @see doc.traefik.io, "Routing Configuration", "File"
 */
export function renderOutside({ pages, home }: OutsidePlan) {
  const each = (entry: (app: OutsidePlan["pages"][number]) => object) =>
    Object.fromEntries(pages.map((app) => [app.name, entry(app)]));
  const http = {
    routers: each(({ name, host, from }) => ({
      // Only on this entry point does Traefik get the client's address, and not that of the balancer in between.
      entryPoints: ["https"],
      rule: `Host(\`${host}\`)`,
      service: name,
      ...(from === "home" && { middlewares: ["home"] }),
    })),
    services: each(({ url }) => ({
      loadBalancer: { servers: [{ url }], serversTransport: "device" },
    })),
    middlewares: { home: { ipAllowList: { sourceRange: home } } },
    // No public CA issues certificates for private addresses.
    serversTransports: { device: { insecureSkipVerify: true } },
  };
  return {
    metadata: { name: outsideRoutes.name, namespace: traefik },
    data: { "pages.yaml": stringify({ http }) },
  };
}
