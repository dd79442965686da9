import type { Layer } from "../../layer";
import { upsTopic } from "./health";
import { prepareUps } from "./prepare";
import { upsSection } from "./schema";
import { upsFindings, upsListeners, upsPasswordFaults } from "./validate";

export const upsLayer: Layer = {
  section: upsSection,
  findings: upsFindings,
  listeners: upsListeners,
  preparation: prepareUps,
  secrets: {
    upsPassword: "Password of the NUT server of the [UPS](power.md#ups).",
  },
  secretFaults: upsPasswordFaults,
  status: { ups: upsTopic },
};
