import type { Layer, PreparationOf } from "../../layer";
import { authorityDescribers, webDescribers } from "./describe";
import { dnsVariablesIn } from "./dns-variables";
import { certificatesTopic } from "./health/certificates";
import { ingressesTopic } from "./health/ingresses";
import { webAppsTopic } from "./health/web-apps";
import { dnsVariableFaults, planWeb, webArtifactFaults } from "./plan";
import { renderRenewalFiles } from "./render-acme";
import { webSection } from "./schema";
import { userPasswordFaults, webFindings, webListeners } from "./validate";

/** Every control plane can obtain certificates, so that renewal survives the loss of any host. */
const prepareWeb: PreparationOf = (site, host) =>
  site.web?.acme !== undefined && host.roles.includes("control-plane")
    ? {
        packages: site.web.acme.dns ? [] : ["lego"],
        files: renderRenewalFiles(planWeb(site)!, host),
      }
    : {};

export const webLayer: Layer = {
  section: webSection,
  findings: webFindings,
  listeners: webListeners,
  preparation: prepareWeb,
  secrets: {
    "webPassword.USER":
      "Password of one of [`web.users`](../guides/web-access.md#a-login). Only 72 bytes count.",
    "lego:VARIABLE":
      "A credential of the [DNS provider](../guides/certificates.md) for DNS-01. A new one is first used at the next renewal.",
  },
  secretFaults: (site, secrets) => [
    ...userPasswordFaults(site, secrets),
    ...dnsVariableFaults(site, Object.keys(dnsVariablesIn(secrets))),
  ],
  downloadFaults: webArtifactFaults,
  describers: { "croft:web:PageAuthority": authorityDescribers, "croft:web:Web": webDescribers },
  health: { pages: webAppsTopic },
  status: { cluster: ingressesTopic, certificates: certificatesTopic },
};
