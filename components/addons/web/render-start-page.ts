import { createHash } from "node:crypto";
import type { Site } from "#inventory/site";
import { urlOf, webAppRoutes } from "./plan";

/** Where the start page serves the root certificate. */
export const certificateFile = "ca.crt";

/** The SHA-256 of a certificate, as phones and browsers show it. */
export function certificateFingerprint(pem: string): string {
  const der = Buffer.from(pem.replace(/-----.*?-----/g, ""), "base64");
  return createHash("sha256").update(der).digest("hex").toUpperCase().match(/../g)!.join(" ");
}

const escaped = (text: string) => text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

const style = `
:root { color-scheme: light dark; --accent: #1f6b45; --line: #8886 }
@media (prefers-color-scheme: dark) { :root { --accent: #7fd6a5 } }
body { font: 1rem/1.5 system-ui, sans-serif; max-width: 52rem; margin: auto; padding: 1rem 1.25rem 3rem; overflow-wrap: anywhere }
h2 { margin-top: 2.5rem; font-size: 1.2rem }
a { color: var(--accent) }
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(14rem, 1fr)); gap: .75rem; padding: 0; list-style: none }
li { display: grid }
li a, .button { padding: .75rem 1rem; border: 1px solid var(--line); border-radius: .5rem; font-weight: 600; text-decoration: none }
li a:hover, .button:hover { border-color: var(--accent) }
small { display: block; color: CanvasText; font-weight: 400 }
.button { display: inline-block }
details { border-top: 1px solid var(--line) }
summary { padding: .7rem 0; cursor: pointer }
details p { margin-top: 0 }
`;

const steps = {
  "iPhone and iPad":
    "Download it in Safari, and install the profile in Settings. Then enable it in Settings, General, About, Certificate Trust Settings.",
  Android: 'Search for "CA certificate" in Settings, and install the file there.',
  macOS: 'Open the file. In Keychain Access, open the certificate and choose "Always Trust".',
  Windows: 'Open the file, and install it in "Trusted Root Certification Authorities".',
  "Chrome on Linux":
    "Open chrome://certificate-manager, and import it as a trusted local certificate.",
  Firefox: "Import it in Settings, Privacy & Security, View Certificates, Authorities.",
};

/**
 * Static HTML with a link to each web app.
 * @param authority the root certificate of the site's own CA, PEM
 */
export function renderStartPage(site: Site, authority: string | undefined): string {
  const links = webAppRoutes(site)
    .filter(({ host }) => host !== site.web!.domain)
    .map((route) => {
      const { host, path = "" } = route;
      const [name, place] = [host.split(".")[0] + path, host + path].map(escaped);
      return `<li><a href="${escaped(urlOf(route))}">${name} <small>${place}</small></a></li>`;
    })
    .sort();
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>${escaped(site.name)}</title>
<style>${style}</style>
<h1>${escaped(site.name)}</h1>
${
  links.length > 0
    ? `<ul>\n${links.join("\n")}\n</ul>`
    : "<p>There are no web apps yet. Every release with a <code>page</code> in the inventory is listed here.</p>"
}
${authority === undefined ? "" : trustSection(authority)}</html>
`;
}

const trustSection = (authority: string) => `<h2>Set up this device</h2>
<p>If your browser has warned you about this page, install the site's root certificate once.</p>
<p><a class="button" href="${certificateFile}">Download the certificate</a></p>
<p>Check that your device shows the same SHA-256 fingerprint as <code>npx croft up</code>:<br>
<code>${certificateFingerprint(authority)}</code></p>
${Object.entries(steps)
  .map(
    ([device, text]) => `<details><summary>${device}</summary><p>${escaped(text)}</p></details>\n`,
  )
  .join("")}`;
