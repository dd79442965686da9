import type { Layer } from "../../layer";
import { prepareDns } from "./prepare";
import { dnsSection } from "./schema";
import { dnsFindings, dnsListeners } from "./validate";

export const dnsLayer: Layer = {
  section: dnsSection,
  findings: dnsFindings,
  listeners: dnsListeners,
  preparation: prepareDns,
};
