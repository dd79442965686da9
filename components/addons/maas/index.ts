/** What commands use of this layer. */
export { maasSection } from "./schema";
