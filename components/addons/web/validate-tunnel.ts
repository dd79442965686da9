import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { didYouMean } from "#inventory/suggest";
import { allowAdvice, allows } from "../../releases/schema/allowances";
import { draftContainers, found } from "../../releases/validate/drafts";
import { tunnelUrl } from "./render-tunnel";

/** The images of Cloudflare Tunnel, Pangolin, ngrok, frp and rathole. */
const connectorImage = /(^|\/)(cloudflared|fosrl\/newt|ngrok\/ngrok|frpc|rathole)([:@]|$)/;

/** Faults of `web.tunnel`, and warnings of connectors that it does not name. The network policies check the connector itself. */
export function tunnelFindings(draft: Draft): Finding[] {
  const { web, releases = {} } = draft.inventory;
  if (web === undefined || draft.isRefused(["web", "tunnel"])) return [];
  const { tunnel } = web;
  const isKnown =
    tunnel === undefined || tunnel in releases || draft.isRefused(["releases", tunnel]);
  const names = Object.keys(releases);
  return [
    ...found(
      ["web", "tunnel"],
      !isKnown &&
        `${tunnel} is not a release; ${names.length === 0 ? "add its connector to `releases`" : didYouMean(tunnel, names)}`,
    ),
    ...found(
      ["web", "tunnel"],
      tunnel !== undefined &&
        web.from === "internet" &&
        "would publish every web app that has no `from`; write `from: home` in `web`",
    ),
    ...undeclaredConnectors(draft, tunnel),
  ];
}

function undeclaredConnectors(draft: Draft, tunnel: string | undefined): Finding[] {
  const sources = [
    ...draftContainers(draft).map(({ release, path, config }) => ({
      release,
      path: [...path, "image"],
      source: config.image,
    })),
    ...Object.entries(draft.inventory.releases ?? {}).map(([release, written]) => ({
      release,
      path: ["releases", release, "chart"],
      source: /cloudflared|cloudflare-tunnel/.test(JSON.stringify(written?.chart ?? ""))
        ? "cloudflared"
        : undefined,
    })),
  ];
  return sources
    .filter(({ release, source }) => release !== tunnel && connectorImage.test(source ?? ""))
    .filter(
      ({ release }) =>
        !allows(
          {
            allow:
              draft.inventory.releases![release]?.allow?.flatMap((allowance) => allowance ?? []) ??
              [],
          },
          "unconfined-tunnel",
        ),
    )
    .map(({ release, path }) => ({
      path,
      reason:
        `is a tunnel's connector, and pods count as being at home, so it can publish the private web apps; write \`tunnel: ${release}\` ` +
        `in \`web\`, and send its requests to ${tunnelUrl}. ${allowAdvice(release, "unconfined-tunnel")}`,
      warning: true,
    }));
}
