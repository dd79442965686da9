import type { Layer } from "../../layer";
import { metricsServerArtifactFaults } from "./plan";

export const metricsServerLayer: Layer = {
  downloadFaults: metricsServerArtifactFaults,
};
