import type { Layer } from "../../layer";
import { volumesDescribers } from "./describe";
import { volumesTopic } from "./health/volumes";
import { volumesArtifactFaults } from "./plan";
import { prepareVolumes } from "./prepare";
import { volumesSection } from "./schema";
import { volumesFindings } from "./validate";

export const volumesLayer: Layer = {
  section: volumesSection,
  findings: volumesFindings,
  preparation: prepareVolumes,
  downloadFaults: volumesArtifactFaults,
  describers: { "croft:volumes:Volumes": volumesDescribers },
  status: { volumes: volumesTopic },
};
