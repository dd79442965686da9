/** What commands use of this layer. */
export { userPasswordSetting } from "./access-schema";
export { dnsProviderFault, logins as dnsCredentials } from "./dns-providers";
export {
  missingDnsVariables,
  planWeb,
  type Route,
  runningRoutes,
  webAppHosts,
  webAppRoutes,
} from "./plan";
export { certificateFingerprint } from "./render-start-page";
export { ownedDomainFault } from "./validate";
