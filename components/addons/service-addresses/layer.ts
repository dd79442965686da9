import type { Layer, PreparationOf } from "../../layer";
import { addressesTopic } from "./health";
import { addressesArtifactFaults, sharedAddressesOf } from "./plan";
import { addressesFindings, addressesListeners } from "./validate";

/** With arping, `croft status` finds another device that answers for one of these addresses. */
const prepareServiceAddresses: PreparationOf = (site, host) =>
  sharedAddressesOf(site).hosts.includes(host) ? { packages: ["iputils-arping"] } : {};

export const serviceAddressesLayer: Layer = {
  findings: addressesFindings,
  listeners: addressesListeners,
  preparation: prepareServiceAddresses,
  downloadFaults: addressesArtifactFaults,
  status: { addresses: addressesTopic },
};
