/** What Helm would wait for in vain. These are warnings, since the cluster may have a controller that the inventory does not show. */
import { type Site, withRole } from "#inventory/site";
import { type ChartClaim, chartClaims, isServedByRelease } from "../../data/volumes/charts";
import { hasVolumes, planVolumes } from "../../data/volumes/plan";
import { volumesDefaults } from "../../data/volumes/schema";
import type { Release } from "../schema";

export function unservedWarnings(site: Site, release: Release): string[] {
  const { loadBalancers = [], operated = [] } = release.rendering?.facts ?? {};
  const claims = chartClaims(site).filter(
    (claim) =>
      claim.release.name === release.name &&
      !(claim.location && hasVolumes(site)) &&
      !isServedByRelease(site, claim.className),
  );
  const isProvisioned = planVolumes(site) !== undefined || isServedByRelease(site, undefined);
  return [
    ...claims.map(
      (claim) =>
        `nothing will serve its PersistentVolumeClaim ${claim.name}, ${causeAndCure(site, claim)}`,
    ),
    ...(isProvisioned ? [] : operated).map(
      (name) =>
        `nothing will serve the claims of ${name}, since an operator creates them and the site has no StorageClass; add a \`volumes\` section, and with several nodes \`nfs\` or \`storage\``,
    ),
    ...(site.kubernetes?.serviceAddresses ? [] : loadBalancers).map(
      (name) =>
        `nothing will give its LoadBalancer Service ${name} an address; set its type to ClusterIP in \`values\`, or add free addresses of your network like \`serviceAddresses: [192.168.1.240-192.168.1.250]\` to \`kubernetes\``,
    ),
  ];
}

function causeAndCure(site: Site, { className }: ChartClaim): string {
  const own = (site.volumes ?? volumesDefaults).class;
  const workers = withRole(site, "worker");
  const host = workers.find(({ roles }) => roles.includes("control-plane")) ?? workers[0]!;
  return className === undefined || className === own
    ? `since the site has no StorageClass; add \`host: ${host.name}\` to the release, whose disk then has the volume`
    : `since it asks for the StorageClass ${JSON.stringify(className)}; set its class to ${own} in \`values\``;
}
