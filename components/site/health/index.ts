/** What commands use of this layer. */
export { checkHealth, type HealthProblem, healthTopics, isBlocking, textsOf } from "./check";
export { clusterObjects, releaseOfContainer } from "./cluster-objects";
export { type Disk, parseDisks, shortagesOf } from "./disks";
export { downtimeRisks, peersOf } from "./downtime";
export { describePause, interruptionsOf, isPresent, quorumsOf, releasesPausedBy } from "./duties";
export { askHosts } from "./survey";
export {
  appliesTo,
  askedFor,
  type Examination,
  hasTimedOut,
  type HostAnswers,
  namesOf,
  type Probe,
  type Problem,
  type Questions,
  rebootScript,
  repairAdvice,
  type Survey,
  TIMEOUT_SECONDS,
  type Topic,
  unknown,
  type Verdict,
  verdictOf,
} from "./topic";
export { lacksIngress, responsesTo } from "./topics/web-apps";
