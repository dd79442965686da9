import type { Site } from "../../inventory/site";
import type { Variables } from "./environment";
import { type Member, slug } from "./members";

// Some applications take the user's name from a header that their proxy sets. Whoever else may send
// it can log in as anyone.

const feature =
  /(^|-)(auth-proxy|reverse-?proxy-?(auth(entication)?|whitelist)|proxy-auth-(header|enabled|trusted)|remote-(user|auth)|header-auth|auth-trusted-\w+-header|extauth|forward-?auth)(-|$)/;

/** Whether a variable belongs to such a login, be it on or off. */
export const isOfHeaderLogin = (variable: string) => feature.test(slug(variable));

/** The variable that switches a member's login by header on, if there is one. */
export function headerLoginOf(member: Member, { environments }: Variables): string | undefined {
  const all = Object.entries(environments.get(member)!);
  const settings = all.filter(([name]) => isOfHeaderLogin(name));
  const switches = settings.filter(([name]) => /enable|auth(entication)?$/i.test(name));
  const deciding =
    switches.length > 0
      ? switches
      : settings.filter(([name]) => /header|trusted|whitelist/i.test(name));
  return (deciding.find(([, value]) => !/^(|false|no|off|0)$/i.test(value)) ??
    all.find(([, value]) => value === "remote_user_guard"))?.[0];
}

/** Says what has to be in place before the application may trust the site's reverse proxy. */
export function reportHeaderLogin(
  member: Member,
  variables: Variables,
  { kubernetes }: Site,
): void {
  const variable = headerLoginOf(member, variables);
  if (variable === undefined) return;
  const isolation = kubernetes?.networkPolicies
    ? ""
    : ", and keep other pods out by removing `networkPolicies: false`";
  member.warn(
    `${variable} lets a request header log in as any user; switch that off, or give its \`page\` a \`login\` with \`web.forwardAuth\`${isolation} before it trusts the new proxy (docs/start/migrating-from-compose.md#logins-by-header)`,
  );
}
