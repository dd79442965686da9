/** What commands use of this layer. */
export { proxyHosts } from "./plan";
