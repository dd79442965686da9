import type { Layer } from "../../layer";
import { registriesSection } from "./schema";
import { registriesFindings } from "./validate";

export const registriesLayer: Layer = {
  section: registriesSection,
  findings: registriesFindings,
  secrets: {
    "registryPassword.HOST":
      "Password or access token of a [private registry](applications.md#private-registries).",
  },
};
