/** What commands use of this layer. */
export { upsPasswordSetting } from "./schema";
