/** What commands use of this layer. */
export { userPasswordSetting } from "./access-schema";
export { planWeb, type Route, runningRoutes, urlOf, webAppHosts, webAppRoutes } from "./plan";
export { certificateFingerprint } from "./render-start-page";
