import { hostOfPage, type Page } from "../../components/releases/schema/page";
import type { Site } from "../../inventory/site";
import type { Variables } from "./environment";
import { headerLoginOf, isOfHeaderLogin } from "./logins";
import { imageName, type Member, slug } from "./members";
import { publishedBy } from "./ports";
import { routesOf } from "./routes";

// The variables that tell an application its own URL. Their names are only a convention, so they
// are reported, not changed.

export interface UrlArgs {
  readonly release: string;
  readonly members: readonly Member[];
  readonly site: Site;
  readonly variables: Variables;
}

/** What remains of such a name without the application's own prefix. */
const ownName =
  /^((app|base|root|site|public|external|server|web|frontend)-?)*(url|uri|domain(-name)?|origin|host|hostname|fqdn)$|^(server-?name|site)$/;
/** The same, after any prefix. */
const ownSuffix =
  /(^|-)(app|base|root|site|public|external|frontend|nextauth|webhook)-?(url|uri|domain|origin)$|^(overwrite(host|cliurl)|(cmd|default)-domain)$|-proxy-name$/;
const allowList =
  /(allowed|trusted|cors)-(hosts|hostnames|domains|origins?)$|(^|-)app(lication)?-(hosts|domains)$/;
const proxyList =
  /trusted-?(proxies|proxy(-ips|-cidrs)?|downstream-ip)$|proxy-trusted-ips$|real-ip-from$/;
const otherSystem =
  /(^|-)(db|database|smtp|e?mail(er)?|imap|ldap|oidc|oauth2?|openid|sso|saml|s3|aws|storage|api|ollama|openai|discord|slack)(-|$)/;

/**
 * Whatever its name, a list of hosts with a bare localhost among them has the application's own
 * names.
 */
function isAllowList(variable: string, value: string): boolean {
  const entries = value.split(/[\s,;"'[\]]+/).filter(Boolean);
  const isOfHosts =
    /(hosts|names|domains)$/i.test(variable) && !/proxy|block|deny|ignore|exclude/i.test(variable);
  return (
    allowList.test(slug(variable)) ||
    (isOfHosts && entries.length > 1 && entries.includes("localhost"))
  );
}

/**
 * The scheme and the port of the own URL. A bare PROTOCOL or USE_SSL is not among them: it may make
 * the server speak TLS.
 */
const urlParts: readonly (readonly [name: RegExp, old: RegExp, needed: string])[] = [
  [/(protocol|url)-use-?(ssl|https)$|^openproject-https$/, /^(false|no|0)$/i, "true"],
  [/url-add-?port$/, /^(true|yes|1)$/i, "false"],
  [
    /(url|public|external|overwrite|(seafile|nginx)-server)-?(scheme|protocol)$/,
    /^http$/i,
    "https",
  ],
  [/(^|-)url-port$/, /^(?!443$)\d+$/, "443"],
];

type Url = NonNullable<ReturnType<typeof parseUrl>>;

/**
 * The parts of "https://wiki.example.org:8443/x", or of a host name. Undefined for any other value.
 */
function parseUrl(value: string) {
  const [, scheme, host, port, rest = ""] =
    /^(https?:\/\/)?([\w.-]*)(?::(\d*))?(\/\S*)?$/.exec(value) ?? [];
  const isHost = scheme ? true : /^(localhost$|[\w-]+\.)/.test(host ?? "");
  if (host === undefined || !isHost || host === "0.0.0.0") return undefined;
  return { scheme, host, port: Number(port) || undefined, rest };
}

function unprefixed(variable: string, { name, service }: Member, release: string): string {
  const own = slug(`${release} ${name} ${service.image?.split(/[:@]/)[0] ?? ""}`).split("-");
  const [first = "", ...rest] = slug(variable).split("-");
  return own.includes(first) && rest.length > 0 ? rest.join("-") : slug(variable);
}

/**
 * A member's variables as the inventory has them, so without secrets. Those that are left out are
 * empty.
 */
function shownVariables(member: Member, { written, environments }: Variables) {
  return written
    .get(member)!
    .map(([name]) => [name, environments.get(member)![name] ?? ""] as const);
}

/** The URLs that a member's variables give as that of the application. */
export function ownUrls(member: Member, { release, members, variables }: UrlArgs) {
  return shownVariables(member, variables).flatMap(([variable, value]) => {
    const [url, stem] = [parseUrl(value), unprefixed(variable, member, release)];
    if (!url || members.some(({ name }) => name === url.host) || otherSystem.test(stem)) return [];
    // A bare `HOST=localhost` is the address to listen on.
    if (!url.scheme && !url.port && /^(localhost|127\.)/.test(url.host) && /host$/.test(stem))
      return [];
    const isNamesake =
      /(url|host|domain)$/.test(stem) &&
      publishedBy(member.service).length > 0 &&
      url.host.startsWith(`${imageName(member.service)}.`);
    return ownName.test(stem) || ownSuffix.test(stem) || isNamesake ? [{ variable, ...url }] : [];
  });
}

/** Which web app an old URL has led to. */
function webAppsOf(pages: readonly Page[], args: UrlArgs) {
  const { members, site } = args;
  const backend = ({ service }: Page) => members.find(({ name }) => name === service)!;
  const hostOf = (page: Page) => hostOfPage(page, site.web!.domain);
  const hadHost = (page: Page, { host }: Url) =>
    /\.[a-z]+$/i.test(host) &&
    [...routesOf(backend(page).service), ...ownUrls(backend(page), args)].some(
      (old) => old.host === host,
    );
  const hadPort = (page: Page, { port }: Url) =>
    publishedBy(backend(page).service).some(
      (candidate) => port && candidate.published === port && candidate.target === page.port,
    );
  const published = members.flatMap(({ service }) => publishedBy(service));
  return {
    hostOf,
    inPodOf: (member: Member) => pages.find((page) => backend(page).pod === member.pod),
    targetOf(url: Url | undefined): Page | undefined {
      if (!url?.scheme || members.some(({ name }) => name === url.host)) return undefined;
      const isAddress = /^(localhost|[\d.]+)$/.test(url.host);
      return pages.find((page) => hadHost(page, url) || (isAddress && hadPort(page, url)));
    },
    /** @returns undefined for the URL of a published port that is not a web app's */
    rewrite(url: Url, host: string): string | undefined {
      const isPublished = url.port && published.some((port) => port.published === url.port);
      if (isPublished && !pages.some((page) => hadPort(page, url))) return undefined;
      const isCurrent = pages.some((page) => hostOf(page) === url.host);
      return `${url.scheme ? "https://" : ""}${isCurrent ? url.host : host}${url.rest}`;
    },
  };
}

/**
 * What a variable must do, as in "become https"; undefined if it can stay. The first rule that
 * applies decides.
 */
function adviceOn(
  [variable, value]: readonly [string, string],
  member: Member,
  { host, newUrl }: { readonly host: string; readonly newUrl: string | undefined },
  { release, site, variables }: UrlArgs,
): string | undefined {
  // Trusting the pod network would let every pod log in as any user.
  if (isOfHeaderLogin(variable)) return undefined;
  const stem = unprefixed(variable, member, release);
  const isSet = variable in variables.environments.get(member)!;
  const part = urlParts.find(([name, old]) => name.test(slug(variable)) && old.test(value));
  if (part && !otherSystem.test(stem)) return `become ${part[2]}`;
  if (isSet && proxyList.test(slug(variable))) {
    const podNetwork = `${site.kubernetes?.podNetwork}`;
    const trustsPods = /^(\*+|true|\d)$|0\.0\.0\.0\/0/i.test(value) || value.includes(podNetwork);
    if (trustsPods || headerLoginOf(member, variables)) return undefined;
    return `include ${podNetwork}, where the reverse proxy now runs`;
  }
  if (isSet && isAllowList(variable, value)) {
    const entry = /origin/i.test(variable) || value.includes("://") ? `https://${host}` : host;
    const isAllowed = value === "*" || value.includes(entry);
    return isAllowed || otherSystem.test(stem) ? undefined : `include ${entry}`;
  }
  if (value === "" && ownName.test(stem) && /(url|uri|origin)$/.test(stem))
    return `become https://${host}`;
  return newUrl === undefined || newUrl === value ? undefined : `become ${newUrl}`;
}

/**
 * Names each variable that has to change because the application is now behind the site's reverse
 * proxy.
 */
export function reportOwnUrls(pages: readonly Page[], args: UrlArgs): void {
  const { members, site, variables } = args;
  if (pages.length === 0) return;
  const podNetwork = site.kubernetes?.podNetwork;
  const webApps = webAppsOf(pages, args);
  for (const member of members) {
    const ownApp = webApps.inPodOf(member);
    const defaultHost = webApps.hostOf(ownApp ?? pages[0]!);
    const own = ownUrls(member, args).map(({ variable }) => variable);
    for (const [variable, value] of shownVariables(member, variables)) {
      const url = parseUrl(value);
      const target = webApps.targetOf(url);
      const host = target ? webApps.hostOf(target) : defaultHost;
      const newUrl =
        url && (target || own.includes(variable)) ? webApps.rewrite(url, host) : undefined;
      const advice = adviceOn([variable, value], member, { host, newUrl }, args);
      if (advice !== undefined) member.warn(`${variable} must ${advice}`);
    }
    // HedgeDoc's default is http.
    if (own.includes("CMD_DOMAIN") && !variables.environments.get(member)!["CMD_PROTOCOL_USESSL"])
      member.warn("CMD_PROTOCOL_USESSL must become true");
    const { image = "" } = member.service;
    // These two refuse requests through an unknown proxy or name, and have the setting in a volume.
    if (ownApp && /home-?assistant/.test(image))
      member.warn(
        `in its configuration.yaml, \`http\` needs \`use_x_forwarded_for: true\` and \`trusted_proxies: [${podNetwork}]\``,
      );
    if (imageName(member.service) === "nextcloud")
      member.warn(`in its config.php, \`trusted_domains\` must include ${defaultHost}`);
  }
}
