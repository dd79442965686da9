/** What commands use of this layer. */
export { renderContextOf } from "./artifacts";
export { alteredChartFaults } from "./charts/files";
export { missingHelm } from "./charts/helm";
export { chartImages, parseChartImage, unlockedImages } from "./charts/images";
export { chartImagesOfStacks } from "./charts/lock";
export { chartMetadata } from "./charts/metadata";
export { planChart, secretsPlaceOf } from "./charts/plan";
export { withRenderedCharts } from "./charts/prerender";
export { describeFailure, renderingFaults, renderingWarnings } from "./charts/validate";
export { putWorkFile, workFolder } from "./charts/work-folder";
export { capabilityName } from "./containers/capabilities";
export {
  claimName,
  type Container,
  type ContainerVolume,
  hostNetwork,
  isWithin,
  podLabels,
} from "./containers/containers";
export { imageFaults, imageWarnings } from "./containers/images";
export {
  claimMounts,
  containerKey,
  type DataVolumes,
  generatedSecretsOf,
  planDataUsers,
  storedMounts,
} from "./data/mounts";
export { planDataPlaces } from "./data/places";
export { type DataPlaces, dataRefusals, storedMountsOf } from "./data/refusals";
export { arrivals } from "./data/relocations";
export { sharedWriterWarnings } from "./data/shared-writers";
export { diagnosePods, latestPods, renderDiagnoses } from "./diagnosis/diagnose";
export { liveSecretsOf } from "./diagnosis/live-secrets";
export { lastLogLines, quotableLines } from "./diagnosis/logs";
export { newestRevision } from "./live/record";
export { keep, readKept } from "./live/chart/secrets";
export { namedReleasesVariable } from "./named-releases";
export { renderContainers } from "./render";
export { filled, literally, type Values } from "./render/values";
export type { Release } from "./schema";
export {
  type Build,
  type BuildConfig,
  defaultDockerfile,
  isBuiltImage,
  isRemoteContext,
} from "./schema/build";
export { type ContainerConfig, containerDefaults, isNamespacedSysctl } from "./schema/container";
export type { Exposure, Reach } from "./schema/expose";
export { hostOfPage, isRoutePath, type Page } from "./schema/page";
export { defaultMemoryLimit, unlimited } from "./schema/resources";
export {
  fullName,
  generatedSecret,
  mentionOf,
  mentionsIn,
  pullSecretOf,
  secretSettings,
  seedSetting,
  withSecrets,
} from "./secrets/secrets";
export { pullImages } from "./upgrade/images";
export type { Declared } from "./upgrade/inspect";
export { isUpgrading, phaseOf } from "./upgrade/phase";
export { backendsOf, imageNodes } from "./upgrade/plan";
export {
  conversionGuide,
  dataMountOf,
  folderOf,
  type Layout,
  layoutOf,
  majorOf,
} from "./upgrade/postgres/layout";
export { databasesIn, updateAdvice } from "./upgrade/postgres/plan";
export { convertScript } from "./upgrade/postgres/pod";
export { checkConversion, perform } from "./upgrade/postgres/steps";
export { halfRestored, progressOf, removeRecord, versionsIn, writeRecord } from "./upgrade/record";
export {
  chartVersionKey,
  containersIn,
  describeVersions,
  differingKeys,
  imagesOf,
  sameVersions,
  type Versions,
  versionsOf,
} from "./upgrade/versions";
export { awaitWebApps, describeResponse, isAnswer } from "./readiness/web-apps";
export { privateKey } from "./validate/secrets";
export type { Released } from "./live/manifest";
export { reasonsNotReady } from "./readiness/await-ready";
