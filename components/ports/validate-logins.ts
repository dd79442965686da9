import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { podOf } from "../releases/containers/containers";
import { draftPages } from "../releases/schema/page";
import { exposedPorts } from "./exposed-ports";

/** Warnings of exposed ports that lead to the backend of a route with a `login`, which only Traefik asks for. */
export function loginBypassFindings({ inventory }: Draft): Finding[] {
  return Object.entries(inventory.releases ?? {}).flatMap(([name, release]) => {
    const guarded = draftPages(name, release).filter(({ login }) => login !== undefined);
    // The containers of a pod share their ports.
    const pod = (service = name) => podOf(service, release?.programs ?? {});
    return exposedPorts(name, release).flatMap(
      ({ port, nodePort, service, servicePort, from, path }) => {
        const page = guarded.find(
          (it) => it.port === servicePort && pod(it.service) === pod(service),
        );
        // Only the chart knows where a NodePort leads.
        if (page === undefined || nodePort !== undefined) return [];
        const clients = from === "internet" ? "the internet" : "the home network";
        const reason = `port ${port} opens the web app ${page.name ?? name} to ${clients} without its \`login\`; remove this`;
        return [{ path, reason, warning: true }];
      },
    );
  });
}
