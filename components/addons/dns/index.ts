/** What commands use of this layer. */
export { planDns } from "./plan";
export { homeAddress } from "./servers";
