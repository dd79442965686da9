/** What commands use of this layer. */
export { ContextError, readContext } from "./live/context";
export { buildConstants, buildsFolder, registryFolder } from "./live/places";
export { tagsOn } from "./live/registry";
export { missingBuilds } from "./missing";
export { buildersOf, planImages } from "./plan";
export { withBuiltTags } from "./tags";
