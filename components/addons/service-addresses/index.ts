/** What commands use of this layer. */
export { announcers, sharedAddressesOf } from "./plan";
