import type { Layer } from "../../layer";
import { operationsTopic } from "./health";

export const lifecycleLayer: Layer = {
  status: { cluster: operationsTopic },
};
