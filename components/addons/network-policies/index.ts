/** What commands use of this layer. */
export { describeUnable, READ } from "./live/enforcement";
export { connectorFaults } from "./connector";
export { blockedWarnings, openChartWarnings } from "./warnings";
