import type { Layer } from "../../layer";
import { prepareLogins } from "./logins";
import { portsFindings, portsListeners } from "./validate";

export const portsLayer: Layer = {
  findings: portsFindings,
  listeners: portsListeners,
  preparation: prepareLogins,
};
