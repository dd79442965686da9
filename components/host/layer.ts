import type { Layer } from "../layer";
import { prepareHost } from "./prepare";

export const hostLayer: Layer = {
  preparation: prepareHost,
};
