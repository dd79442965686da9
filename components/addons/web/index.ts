/** What commands use of this layer. */
export { userPasswordSetting } from "./access-schema";
export { dnsProviderFault, logins as dnsCredentials } from "./dns-providers";
export {
  missingDnsVariables,
  planWeb,
  type Route,
  runningRoutes,
  urlOf,
  webAppHosts,
  webAppRoutes,
} from "./plan";
export { certificateFingerprint } from "./render-start-page";
export { ownedDomainFault } from "./validate";
export {
  choiceAdvice,
  type ForeignIngress,
  foreignIngresses,
  type Ingress,
  openingCommand,
  ownIngressesOf,
} from "./foreign/ingresses";
