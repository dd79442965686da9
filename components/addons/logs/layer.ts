import type { Layer } from "../../layer";
import { logsArtifactFaults } from "./plan";
import { prepareLogs } from "./prepare";

export const logsLayer: Layer = {
  preparation: prepareLogs,
  downloadFaults: logsArtifactFaults,
};
