/** What commands use of this layer. */
export { type Fingerprints, planFingerprints } from "./fingerprints";
export {
  ownTargets,
  releaseOfResource,
  sharedTargets,
  guardTarget,
  releaseTargets,
  volumeTargets,
  routeTargets,
  serverTarget,
  routerTargets,
} from "./targets";
