import type { Layer } from "../../layer";
import { maasSection } from "./schema";
import { maasFindings } from "./validate";

export const maasLayer: Layer = {
  section: maasSection,
  findings: maasFindings,
  secrets: {
    maasKey: "API key of [MaaS](maas.md).",
  },
};
