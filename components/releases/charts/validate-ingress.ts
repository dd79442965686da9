import { quoted } from "#inventory/one-line";
import type { Site } from "#inventory/site";
import type { Release } from "../schema";
import { bypassingRules, getsLogin, isServed, otherClassesOf, pageOver } from "./ingress";
import type { IngressRule } from "./rendering";

/** Invalid host names, and ways around a login. */
export function ingressFaults(site: Site, release: Release): string[] {
  const invalid = hostFaults(site, release);
  if (invalid.length > 0 || site.web === undefined) return invalid;
  return [...bypassFaults(site, release), ...annotationFaults(site, release)];
}

const label = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
const hostName = new RegExp(String.raw`^(\*|${label})(\.${label})*$`);

/** A name reaches the DNS servers' configuration before the API has validated it. */
function hostFaults({ web }: Site, { name, rendering }: Release): string[] {
  return (rendering?.facts?.rules ?? [])
    .filter(({ host }) => host.length > 253 || !hostName.test(host))
    .map(
      ({ ingress, host }) =>
        `the chart's Ingress ${ingress} has the host ${quoted(host)}, which is not a DNS name in lower case; set one like ${name}.${web?.domain ?? "example.org"} in \`values\``,
    );
}

const describe = ({ ingress, host }: IngressRule) => `the chart's Ingress ${ingress} for ${host}`;

function bypassFaults(site: Site, release: Release): string[] {
  return bypassingRules(site, release).flatMap((rule) => {
    const problem = `${describe(rule)} leads to ${rule.service} without its login`;
    if (otherClassesOf(site).includes(rule.className))
      return rule.foreignAuth
        ? []
        : `${problem}, through another ingress controller; remove its class in \`values\``;
    return rule.isHook && isServed(site, rule)
      ? `${problem}, which Croft cannot add to a Helm hook; disable it in \`values\``
      : [];
  });
}

function annotationFaults(site: Site, release: Release): string[] {
  const pageName = ({ host }: IngressRule) => /^[a-z0-9-]+/.exec(host)?.[0] ?? release.name;
  return (release.rendering?.facts?.rules ?? [])
    .filter((rule) => rule.foreignAuth && isServed(site, rule))
    .filter((rule) => !(pageOver(site, rule)?.login ?? getsLogin(site, release, rule)))
    .map(
      (rule) =>
        `${describe(rule)} relies on ${rule.foreignAuth}, which Traefik ignores; remove that annotation in \`values\`, or add ` +
        `\`page: { name: ${pageName(rule)}, service: ${rule.service}, port: ${rule.port ?? 80}, login: {} }\``,
    );
}
