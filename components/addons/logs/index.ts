/** What commands use of this layer. */
export { logServerOf } from "./plan";
export { logsUrl } from "./render";
