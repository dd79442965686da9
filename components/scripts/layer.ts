import type { Layer } from "../layer";
import { prepareScripts } from "./prepare";
import { scriptsSection } from "./schema";
import { scriptsFindings } from "./validate";

export const scriptsLayer: Layer = {
  section: scriptsSection,
  findings: scriptsFindings,
  preparation: prepareScripts,
};
