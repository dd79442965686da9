/** How a network policy finds the pods of a chart, which need not label them. */
import type { Site } from "#inventory/site";
import type { Release } from "../schema";

/**
 * In a namespace of its own, the policy selects all pods, and so those of hooks and operators too.
 */
export const hasOwnNamespace = ({ releases }: Site, { name, namespace }: Release): boolean =>
  !/^(default$|kube-|croft-)/.test(namespace) &&
  !releases.some((other) => other.namespace === namespace && other.name !== name);

export const isIsolatedChart = ({ kubernetes }: Site, { chart, rendering }: Release): boolean =>
  chart !== undefined && kubernetes?.chartPolicies === true && !rendering?.facts?.usesHostNetwork;

/** In a shared namespace, the post-renderer adds `chartLabel` to them. */
export const isLabelledChart = (site: Site, release: Release): boolean =>
  isIsolatedChart(site, release) && !hasOwnNamespace(site, release);
