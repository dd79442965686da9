import type { Layer } from "../layer";
import { storageArtifactFaults } from "./artifacts";
import { storageTopic } from "./health";
import { prepareStorage } from "./prepare";
import { storageSection } from "./schema";
import { storageFindings, storageListeners } from "./validate";

export const storageLayer: Layer = {
  section: storageSection,
  findings: storageFindings,
  listeners: storageListeners,
  preparation: prepareStorage,
  downloadFaults: storageArtifactFaults,
  health: { storage: storageTopic },
};
