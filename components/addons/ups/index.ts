/** What commands use of this layer. */
export { units } from "./places";
export { planUps, type UpsPlan } from "./plan";
export { upsPasswordSetting } from "./schema";
