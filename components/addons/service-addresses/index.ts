/** What commands use of this layer. */
export { announcers } from "./plan";
