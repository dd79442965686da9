import { type LayerValidation, type Listener, tcp } from "../../inventory/validate/contract";
import { workerFindings } from "../../inventory/validate/roles";
import type { Draft, DraftHost } from "../../inventory/draft";
import type { Finding, Path } from "../../inventory/fault";
import { outsideFindings } from "./validate-outside";

/** Traefik on the workers, and the balancers in front of it. */
function webListeners({ inventory }: Draft, { roles }: DraftHost): Listener[] {
  const serves = roles.includes("load-balancer") || roles.includes("worker");
  return inventory.web !== undefined && serves ? tcp("web", 80, 443) : [];
}

/** Domains that only mean something inside a network. */
const unowned = /(^|\.)(internal|local|localhost|lan|home|home\.arpa|test|invalid)$/i;

/** What Let's Encrypt needs, and the site's own CA does not. */
function certificateFindings({ inventory, isRefused }: Draft): Finding[] {
  const { certificates, email, acme, dnsProvider, dnsResolvers, domain = "" } = inventory.web ?? {};
  const certifiable = acme !== undefined || isRefused(["web", "acme"]) || !unowned.test(domain);
  if (certificates === "own")
    return Object.entries({ email, acme, dnsProvider }).flatMap(([field, value]) =>
      value === undefined
        ? []
        : [
            {
              path: ["web", field],
              reason: `is for \`certificates: letsencrypt\`; ${certifiable ? "write that, or " : ""}remove this`,
            },
          ],
    );
  if (certificates !== "letsencrypt" || certifiable) return [];
  const needless = Object.entries({ email, dnsProvider, dnsResolvers })
    .flatMap(([field, value]) => (value === undefined ? [] : [`\`${field}\``]))
    .join(" and ");
  const reason = `${domain} is unknown outside your network, so Let's Encrypt cannot issue certificates for it; write a domain that you own, or \`certificates: own\`${needless && ` without ${needless}`}`;
  return [{ path: ["web", "domain"], reason }];
}

function resolverFindings({ inventory: { web }, isRefused }: Draft): Finding[] {
  if (web?.dnsResolvers === undefined || web.dnsProvider || isRefused(["web", "dnsProvider"]))
    return [];
  return [{ path: ["web", "dnsResolvers"], reason: "is for a `dnsProvider`; remove this" }];
}

function webFindings(draft: Draft): Finding[] {
  const { inventory, isRefused } = draft;
  const hasWeb = "web" in inventory;
  const users = new Map<string, string>();
  const findings = Object.entries(inventory.releases ?? {}).flatMap(([name, release]) => {
    const { page } = release ?? {};
    const path: Path = ["releases", name];
    const found: Finding[] = [];
    if (page !== undefined && !hasWeb && !isRefused(["web"])) {
      const reason =
        "there is no `web` section, which this needs; add one like `web: { domain: home.internal, certificates: own }`";
      found.push({ path: [...path, "page"], reason });
    }
    const other = users.get(page?.name ?? "");
    if (other !== undefined) {
      const reason = `${page?.name} is already used by releases.${other}; write another`;
      found.push({ path: [...path, "page", "name"], reason });
    } else if (page?.name !== undefined) users.set(page.name, name);
    return found;
  });
  // If there are releases, their validation reports the same.
  const isAlone = hasWeb && Object.keys(inventory.releases ?? {}).length === 0;
  return [
    ...(isAlone ? workerFindings(draft, "web", "the reverse proxy needs a cluster") : []),
    ...certificateFindings(draft),
    ...resolverFindings(draft),
    ...outsideFindings(draft),
    ...findings,
  ];
}

export const webValidation: LayerValidation = { findings: webFindings, listeners: webListeners };
