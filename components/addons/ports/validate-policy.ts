import { stemOf } from "#inventory/address-range";
import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { isTainted } from "#inventory/site";
import { podOf } from "../../releases/containers/containers";
import { draftContainers, found } from "../../releases/validate/drafts";
import { announcers } from "../service-addresses/plan";
import { servicesAtAddress } from "./exposed-ports";

/**
 * What keeps `externalTrafficPolicy` from working. A chart's selectors, and where its pods run, are checked when the
 * Services are created.
 */
export function policyFindings(draft: Draft): Finding[] {
  const containers = draftContainers(draft);
  return Object.entries(draft.inventory.releases ?? {}).flatMap(([name, release = {}]) => {
    const { address, externalTrafficPolicy } = release;
    const path = ["releases", name, "externalTrafficPolicy"];
    if (externalTrafficPolicy === undefined || draft.isRefused(["releases", name, "address"]))
      return [];
    if (address === undefined)
      return found(path, "is for a release with an `address`; remove this");
    if (externalTrafficPolicy === "Cluster") return [];
    const configs = Object.fromEntries(
      containers
        .filter((container) => container.release === name)
        .map((container) => [container.name, container.config]),
    );
    const [first = name, ...others] = servicesAtAddress(name, release).filter((container) =>
      Object.hasOwn(configs, container),
    );
    const pod = podOf(first, configs);
    const apart = others.find((container) => podOf(container, configs) !== pod);
    if (apart !== undefined)
      return found(
        path,
        `${first} and ${apart} run in different pods, so they cannot share an address with Local; ` +
          `write \`atAddress: [${first}]\`, or remove this`,
      );
    const container =
      release.chart === undefined ? { name: pod, host: configs[pod]?.host } : undefined;
    return placementFindings(draft, address, container).map((finding) => ({ ...finding, path }));
  });
}

/**
 * With Local, only a node in the address's network that runs one of the pods announces it.
 * @param container the one that decides where the pod runs; undefined for a chart
 */
function placementFindings(
  { hosts, rolesKnown }: Draft,
  address: string,
  container: { readonly name: string; readonly host: string | undefined } | undefined,
): Omit<Finding, "path">[] {
  if (!rolesKnown) return [];
  const atHome = announcers(hosts, stemOf(address)!);
  const workers = hosts.filter(({ roles }) => roles.includes("worker"));
  const near = workers.find((host) => atHome.includes(host));
  const away = workers.filter((host) => !atHome.includes(host));
  const rule = `with Local, ${address} answers only from a pod on a node in its network`;
  // An address outside the home network is reported as such.
  if (away.length === 0 || atHome.length === 0) return [];
  if (near === undefined) return [{ reason: `${rule}, and no worker is there; remove this` }];
  // A chart's values may keep its pods at home.
  if (container === undefined) return [];
  const { name, host } = container;
  const advice = `write \`host: ${near.name}\` for the container ${name}`;
  if (host !== undefined)
    return away.some((candidate) => candidate.name === host)
      ? [{ reason: `${rule}, and ${host} is not; ${advice}, or remove this` }]
      : [];
  const open = away.find((host) => !isTainted(host));
  if (open === undefined) return [];
  const reason = `${rule}, but the pod may be scheduled on ${open.name}; ${advice}`;
  return [{ reason, warning: true }];
}
