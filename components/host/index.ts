/** What commands use of this layer. */
export { capacityFaults, parseCapacity } from "./capacity";
export { planHost } from "./plan";
