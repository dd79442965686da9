/** What commands use of this layer. */
export { passwordSetting } from "./schema";
