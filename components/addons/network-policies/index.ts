/** What commands use of this layer. */
export { connectorFaults } from "./connector";
export { blockedWarnings, openChartWarnings } from "./warnings";
