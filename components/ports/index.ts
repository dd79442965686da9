/** What commands use of this layer. */
export { entryHostsOf, exposedPorts, isWebPort } from "./exposed-ports";
export { loginFaults } from "./logins";
