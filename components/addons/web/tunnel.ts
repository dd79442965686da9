import { Service } from "@pulumi/kubernetes/core/v1/service";
import { Ingress } from "@pulumi/kubernetes/networking/v1/ingress";
import type * as pulumi from "@pulumi/pulumi";
import type { WebPlan } from "./plan";
import { refusingOthers, renderRefusal, tunnelService } from "./render-tunnel";

/**
 * Creates the Service of a tunnel's entry point, and the Ingresses that refuse requests there.
 * @returns those of a host name, which must exist before its public routes do
 */
export function tunnel(
  name: string,
  { pages }: WebPlan,
  opts: pulumi.CustomResourceOptions,
): (host: string) => pulumi.Resource[] {
  const service = new Service(`${name}.tunnel`, tunnelService, opts);
  const within = { ...opts, dependsOn: [service] };
  new Ingress(`${name}.tunnel`, refusingOthers, within);
  const refusals = pages
    .filter(({ from }) => from === "home")
    .map((app) => ({
      host: app.host,
      ingress: new Ingress(`${name}-${app.id} tunnel`, renderRefusal(app), within),
    }));
  return (host) =>
    refusals.filter((refusal) => refusal.host === host).map(({ ingress }) => ingress);
}
