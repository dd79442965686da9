/** What commands use of this layer. */
export { tincNetwork } from "./live/names";
export { interfaceOf } from "./plan";
