import type { Layer } from "../../layer";
import { prepareNfs } from "./prepare";
import { nfsSection } from "./schema";
import { nfsFindings, nfsListeners } from "./validate";

export const nfsLayer: Layer = {
  section: nfsSection,
  findings: nfsFindings,
  listeners: nfsListeners,
  preparation: prepareNfs,
};
