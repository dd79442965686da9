import type { PreparationOf } from "../layer";
import { planWeb } from "./plan";
import { renderCertifier } from "./render-acme";

/** Every control plane can get certificates, so that no loss of a host ends their renewal. */
export const prepareWeb: PreparationOf = (site, host) =>
  site.web?.acme !== undefined && host.roles.includes("control-plane")
    ? { packages: site.web.acme.dns ? [] : ["lego"], files: renderCertifier(planWeb(site)!, host) }
    : {};
