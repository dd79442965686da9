/** What commands use of this layer. */
export { describeUnable, READ } from "./live/enforcement";
export { blockedWarnings, openChartWarnings } from "./warnings";
