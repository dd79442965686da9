/** The owner's domain for the web apps, which gives them certificates from Let's Encrypt. */
import {
  dnsProviderFault,
  logins as dnsCredentials,
} from "../../components/addons/web/dns-providers";
import { ownedDomainFault } from "../../components/addons/web/validate";
import { UsageError } from "../command-line";
import type { Dialogue } from "../run";
import type { InitArgs } from "./arguments";
import type { DomainChoice } from "./files";

const usualProvider = "cloudflare";

/** What the options say. @returns undefined without a domain @throws UsageError */
export function parseDomain({ domain = "none", dnsProvider }: InitArgs): DomainChoice | undefined {
  if (domain === "none" && dnsProvider === undefined) return undefined;
  if (domain === "none" || dnsProvider === undefined)
    throw new UsageError(
      `write both options, like --domain home.example.org --dns-provider ${usualProvider}`,
    );
  const fault = ownedDomainFault(domain) ?? dnsProviderFault(dnsProvider);
  if (fault !== undefined) throw new UsageError(fault);
  return { domain: domain.toLowerCase(), dnsProvider };
}

/**
 * Asks until the answers are valid. @returns undefined if the site keeps its own CA
 * @throws UsageError
 */
export async function chooseDomain(
  args: InitArgs,
  { ask, say }: Dialogue,
): Promise<DomainChoice | undefined> {
  if ((args.domain ?? args.dnsProvider) !== undefined || args.yes || ask === undefined)
    return parseDomain(args);
  const askFor = async (
    question: string,
    usual: string,
    faultOf: (answer: string) => string | undefined,
  ) => {
    for (;;) {
      const answer = (await ask(`${question} [${usual}] `)).trim().toLowerCase() || usual;
      const fault = answer === usual ? undefined : faultOf(answer);
      if (fault === undefined) return answer;
      say(fault);
    }
  };
  say(
    "\nIf you own a domain, the web apps get certificates from Let's Encrypt, with no open port. Otherwise they are in\n" +
      `${args.site}.internal, and each device needs the site's root certificate, which televisions cannot take.`,
  );
  const owned = await askFor("Your domain", "none", ownedDomainFault);
  if (owned === "none") return undefined;
  say(
    `At home, the start page takes the next name. If that were ${owned} itself, it would hide your public website and mail records there.`,
  );
  const proposal = owned.startsWith("home.") ? owned : `home.${owned}`;
  const domain = await askFor("Domain of the web apps", proposal, ownedDomainFault);
  const common = Object.keys(dnsCredentials).filter((name) => name !== "exec");
  say(
    `Who serves its DNS? \`up\` asks for the token of ${common.join(", ")}. lego knows others too.`,
  );
  return { domain, dnsProvider: await askFor("DNS provider", usualProvider, dnsProviderFault) };
}
