/** What commands use of the health check. */
export { checkHealth, type HealthProblem, isBlocking, statusTopics, textsOf } from "./check";
export { downtimeRisks, peersOf } from "./downtime";
export { describePause, interruptionsOf, isPresent, quorumsOf, releasesPausedBy } from "./duties";
export { rebootScript } from "./services";
export { askHosts } from "./survey";
