import type { Layer } from "../../layer";
import { addressesTopic } from "./health";
import { addressesArtifactFaults } from "./plan";
import { prepareServiceAddresses } from "./prepare";
import { addressesFindings, addressesListeners } from "./validate";

export const serviceAddressesLayer: Layer = {
  findings: addressesFindings,
  listeners: addressesListeners,
  preparation: prepareServiceAddresses,
  downloadFaults: addressesArtifactFaults,
  status: { addresses: addressesTopic },
};
