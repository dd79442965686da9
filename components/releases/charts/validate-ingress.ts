import { quoted } from "../../../inventory/one-line";
import type { Site } from "../../../inventory/site";
import type { Release } from "../schema";
import {
  bypassingRules,
  getsLogin,
  isServed,
  loginsAround,
  otherClassesOf,
  pageOver,
} from "./ingress";
import type { IngressRule } from "./rendering";
import { isSameBackend } from "./routing";

interface Problem {
  readonly isFault: boolean;
  readonly text: string;
}

/** Invalid host names, and ways around a login. Without `web.chartLogins`, the latter are only warnings. */
export function ingressProblems(site: Site, release: Release): Problem[] {
  const invalid = hostProblems(site, release);
  if (invalid.length > 0 || site.web === undefined) return invalid;
  return [
    ...bypassProblems(site, release),
    ...annotationProblems(site, release),
    ...serviceProblems(site, release),
  ];
}

const label = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
const hostName = new RegExp(String.raw`^(\*|${label})(\.${label})*$`);

/** A name reaches the DNS servers' configuration before the API has validated it. */
function hostProblems({ web }: Site, { name, rendering }: Release): Problem[] {
  return (rendering?.facts?.rules ?? [])
    .filter(({ host }) => host.length > 253 || !hostName.test(host))
    .map(({ ingress, host }) => ({
      isFault: true,
      text: `the chart's Ingress ${ingress} has the host ${quoted(host)}, which is not a DNS name in lower case; set one like ${name}.${web?.domain ?? "example.org"} in \`values\``,
    }));
}

const describe = ({ ingress, host }: IngressRule) => `the chart's Ingress ${ingress} for ${host}`;

function bypassProblems(site: Site, release: Release): Problem[] {
  const { chartLogins = false, chartIngresses } = site.web!;
  return bypassingRules(site, release).flatMap((rule) => {
    const problem = `${describe(rule)} leads to ${rule.service} without its login`;
    if (otherClassesOf(site).includes(rule.className))
      return rule.foreignAuth
        ? []
        : {
            isFault: chartLogins,
            text: `${problem}, through another ingress controller; remove its class in \`values\``,
          };
    if (!isServed(site, rule) || getsLogin(site, release, rule)) return [];
    const text = rule.isHook
      ? `${problem}, which Croft cannot add to a Helm hook; disable it in \`values\``
      : `${problem}; add ${chartIngresses ? "" : "`chartIngresses: true` and "}\`chartLogins: true\` to \`web\``;
    return { isFault: chartLogins, text };
  });
}

function annotationProblems(site: Site, release: Release): Problem[] {
  const pageName = ({ host }: IngressRule) => /^[a-z0-9-]+/.exec(host)?.[0] ?? release.name;
  return (release.rendering?.facts?.rules ?? [])
    .filter((rule) => rule.foreignAuth && isServed(site, rule))
    .filter((rule) => !(pageOver(site, rule)?.login ?? getsLogin(site, release, rule)))
    .map((rule) => ({
      isFault: site.web!.chartLogins === true,
      text:
        `${describe(rule)} relies on ${rule.foreignAuth}, which Traefik ignores; remove that annotation in \`values\`, or add ` +
        `\`page: { name: ${pageName(rule)}, service: ${rule.service}, port: ${rule.port ?? 80}, login: {} }\``,
    }));
}

function serviceProblems(site: Site, release: Release): Problem[] {
  const { services = [] } = release.rendering?.facts ?? {};
  const { backends } = loginsAround(site, release);
  return services
    .filter(
      ({ isPublished, name: service, ports }) =>
        isPublished &&
        ports.some(({ port }) =>
          backends.some((it) => isSameBackend({ service, port }, it, services)),
        ),
    )
    .map(({ name }) => ({
      isFault: false,
      text: `the chart's Service ${name} is open to the home network without the login; set its type to ClusterIP in \`values\``,
    }));
}
