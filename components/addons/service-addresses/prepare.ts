import type { PreparationOf } from "../../layer";
import { sharedAddressesOf } from "./plan";

/** With arping, `croft status` finds another device that answers for one of these addresses. */
export const prepareServiceAddresses: PreparationOf = (site, host) =>
  sharedAddressesOf(site).hosts.includes(host) ? { packages: ["iputils-arping"] } : {};
