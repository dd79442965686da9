/** What commands use of this layer. */
export { entryHostsOf, exposedPorts, isWebPort } from "./exposed-ports";
export { loginFaults, loginWarnings } from "./logins";
