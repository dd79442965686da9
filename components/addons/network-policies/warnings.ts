/**
 * Where isolation does more, or less, than the owner may expect. These need the rendered charts.
 */
import type { Site } from "#inventory/site";
import type { Release } from "../../releases/schema";
import { leavesOf } from "../../releases/upgrade/versions";
import { isIsolated, planPolicies } from "./plan";

/** For each release whose settings name a Service of another that does not admit it. */
export function blockedWarnings(site: Site): string[] {
  const clients = site.releases.map((client) => ({ client, text: settingsOf(client) }));
  const plans = new Map(planPolicies(site).map((plan) => [plan.release, plan]));
  return site.releases.flatMap((server) => {
    const plan = plans.get(server.name);
    if (plan === undefined) return [];
    const admitted = [server.name, ...(server.networkPolicy?.from ?? [])];
    const exposed = Object.values(plan.exposed).flatMap((ports) => ports.map(({ port }) => port));
    const pattern = servicePattern(server);
    return clients.flatMap(({ client: { name, networkPolicy }, text }) => {
      const open = plans.get(name)?.egress ? [] : exposed;
      const named =
        [...text.matchAll(pattern)].find(([, , port]) => !open.includes(Number(port)))?.[1] ??
        networkPolicy?.to?.find((other) => other === server.name);
      return named === undefined || admitted.includes(name)
        ? []
        : `releases.${name} names ${named}, but ${server.name} does not admit it, so its connections time out; add ${name} to releases.${server.name}.networkPolicy.from`;
    });
  });
}

function settingsOf({ programs = [], values }: Release): string {
  return [
    ...Object.values(leavesOf(values, "")).map((leaf) =>
      typeof leaf === "string" ? leaf : JSON.stringify(leaf),
    ),
    ...programs.flatMap(({ environment, files, entrypoint, command }) => [
      ...Object.values({ ...environment, ...files }),
      ...entrypoint,
      ...command,
    ]),
  ].join("\n");
}

/**
 * Captures "SERVICE.NAMESPACE" and its port, but not in a longer name, a file's path or a reference
 * to a secret.
 */
function servicePattern({ programs, rendering, namespace }: Release): RegExp {
  const names = (programs ?? rendering?.facts?.services ?? [])
    .map(({ name }) => name)
    .filter((name) => /^[\w-]+$/.test(name));
  return new RegExp(
    String.raw`(?<![\w-]|[^/]/|secret:)\b((?:${names.join("|")})\.${namespace})(?:\.svc[\w.]*)?(?![\w.-])(?::(\d+))?`,
    "g",
  );
}

/** For each chart that other pods can still reach on a site with `kubernetes.chartPolicies`. */
export function openChartWarnings(site: Site): string[] {
  if (!site.kubernetes?.chartPolicies) return [];
  return site.releases
    .filter(({ programs }) => programs === undefined)
    .flatMap((release) => {
      const { name, rendering } = release;
      if (!isIsolated(site, release))
        return `releases.${name} is not isolated, since one of its pods has \`hostNetwork\`; if it can do without, turn that off in \`values\``;
      return (rendering?.facts?.openPolicies ?? []).map(
        (policy) =>
          `releases.${name}: the chart's own NetworkPolicy ${policy} admits every pod to some ports; disable it in \`values\``,
      );
    });
}
