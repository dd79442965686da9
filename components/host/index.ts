/** What commands use of this layer. */
export { capacityFaults, memoryFaults, parseCapacity } from "./capacity";
export { planHost } from "./plan";
