import type { Released } from "./manifest";

/** The API accepts a NetworkPolicy whether or not anything enforces it, so nothing else warns the owner. */
export function policyWarnings(release: string, objects: readonly Released[]): string[] {
  const names = objects
    .filter(({ kind }) => kind === "NetworkPolicy")
    .map(({ metadata }) => metadata.name);
  if (names.length === 0) return [];
  return [
    `releases.${release}: flannel enforces no NetworkPolicy, so the chart's (${names.join(", ")}) will block no traffic; ` +
      "protect its pods with passwords, and disable the policy in `values` to silence this warning",
  ];
}
