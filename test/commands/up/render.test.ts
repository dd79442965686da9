import { expect, test } from "vitest";
import { type LastMile, renderLastMile } from "#commands/up/render";
import { smallSite } from "../../inventory/support/small-site";

const working: LastMile = {
  ...{ route: { host: "home.internal" }, address: "192.168.1.11", failure: undefined },
  ...{ resolved: "192.168.1.11", resolves: true, authority: undefined, isTrusted: true },
};

test.each<[Partial<LastMile>, string, string, RegExp]>([
  [{}, "", "linux", /^https:\/\/home.internal is ready\.$/],
  [
    { resolves: false, resolved: undefined },
    "dns: {}",
    "linux",
    /One thing[^]*hand out 192.168.1.11 and 192.168.1.12 for DNS/,
  ],
  [
    { resolves: false, resolved: "10.0.0.9" },
    "",
    "linux",
    /resolves to 10.0.0.9[^]*point the name at 192.168.1.11/,
  ],
  [{ isTrusted: false }, "", "darwin", /One thing[^]*add-trusted-cert .* home-ca.crt$/],
  [
    { isTrusted: false, resolves: false },
    "",
    "linux",
    /Two things[^]*2\. [^]*update-ca-certificates/,
  ],
  [
    { failure: "HTTP 503" },
    "",
    "linux",
    /^This workstation cannot open https:\/\/home.internal at 192.168.1.11: HTTP 503/,
  ],
])("%j with %j on %s", (found, sections, platform, text) =>
  expect(renderLastMile(smallSite(sections), { ...working, ...found }, platform)).toMatch(text),
);
