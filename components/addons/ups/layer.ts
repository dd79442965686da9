import type { Layer, PreparationOf } from "../../layer";
import { upsTopic } from "./health";
import { planUps } from "./plan";
import { upsSection } from "./schema";
import { upsFindings, upsListeners, upsPasswordFaults } from "./validate";

/**
 * The packages' own services do nothing until somebody edits /etc/nut/nut.conf, which Croft leaves
 * alone.
 */
const prepareUps: PreparationOf = (site, { name }) => {
  const plan = planUps(site);
  if (!plan?.hosts.some((host) => host.name === name)) return {};
  return { packages: ["nut-client", ...(plan.own?.host === name ? ["nut-server"] : [])] };
};

export const upsLayer: Layer = {
  section: upsSection,
  findings: upsFindings,
  listeners: upsListeners,
  preparation: prepareUps,
  secrets: {
    upsPassword: "Password of the NUT server of the [UPS](../guides/ups.md).",
  },
  secretFaults: upsPasswordFaults,
  status: { ups: upsTopic },
};
