import type { Layer } from "../../layer";
import { buildsArtifactFaults } from "./plan";
import { prepareBuilds } from "./prepare";
import { buildsSection } from "./schema";
import { buildsFindings, buildsListeners } from "./validate";

export const buildsLayer: Layer = {
  section: buildsSection,
  findings: buildsFindings,
  listeners: buildsListeners,
  preparation: prepareBuilds,
  downloadFaults: buildsArtifactFaults,
};
