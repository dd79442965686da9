/**
 * A tunnel's connector sends requests wherever its provider says, so only its network policy keeps
 * it from the private web apps.
 */
import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import type { Site } from "#inventory/site";
import type { ComponentFault } from "../../common/refuse";
import { hostNetwork } from "../../releases/containers/containers";
import { draftContainers, found } from "../../releases/validate/drafts";
import { tunnelUrl } from "../web/render-tunnel";
import { isIsolated } from "./plan";

/** Whatever would let the connector reach more than the public routes. */
export function connectorFindings(draft: Draft): Finding[] {
  const { web, kubernetes, releases = {} } = draft.inventory;
  const name = web?.tunnel;
  const connector = name === undefined ? undefined : releases[name];
  if (connector === undefined) return [];
  const needed = [
    "networkPolicies",
    ...(connector.chart ? ["chartPolicies" as const] : []),
  ] as const;
  const missing = needed.filter((field) => kubernetes?.[field] === false);
  const widens = (path: Path, isSet: boolean) =>
    found(
      path,
      isSet &&
        `would let the tunnel reach more than the public routes; remove this, and send its requests to ${tunnelUrl}`,
    );
  const { to = [], toHome = false, toWebApps = false } = connector.networkPolicy ?? {};
  return [
    ...found(
      ["web", "tunnel"],
      missing.length > 0 &&
        `nothing would keep ${name} from the private web apps; remove ${missing.map((field) => `\`${field}: false\``).join(" and ")} from \`kubernetes\``,
    ),
    ...Object.entries({ to: to.length > 0, toHome, toWebApps }).flatMap(([field, isSet]) =>
      widens(["releases", name!, "networkPolicy", field], isSet),
    ),
    ...draftContainers(draft).flatMap(({ release, path, config }) =>
      widens([...path, "network"], release === name && config.network === hostNetwork),
    ),
    ...Object.entries(releases).flatMap(([other, release]) =>
      (release?.networkPolicy?.from ?? []).flatMap((client, index) =>
        widens(["releases", other, "networkPolicy", "from", index], client === name),
      ),
    ),
  ];
}

/** What only the rendered chart of a connector shows. */
export function connectorFaults(site: Site): ComponentFault[] {
  const connector = site.releases.find(({ name }) => name === site.web?.tunnel);
  if (connector === undefined || isIsolated(site, connector)) return [];
  const reason = `no network policy can confine ${connector.name}; turn off \`hostNetwork\` in its \`values\``;
  return [{ path: "web.tunnel", reason }];
}
