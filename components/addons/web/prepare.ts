import type { PreparationOf } from "../../layer";
import { planWeb } from "./plan";
import { renderRenewalFiles } from "./render-acme";

/** Every control plane can obtain certificates, so that renewal survives the loss of any host. */
export const prepareWeb: PreparationOf = (site, host) =>
  site.web?.acme !== undefined && host.roles.includes("control-plane")
    ? {
        packages: site.web.acme.dns ? [] : ["lego"],
        files: renderRenewalFiles(planWeb(site)!, host),
      }
    : {};
