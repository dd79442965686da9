/** What commands use of this layer. */
export { holdCommands } from "./ceph-flags";
export { servesData, stagesOf } from "./order";
export {
  cycle,
  CYCLE_SECONDS,
  MAX_POLLS,
  POLL_SECONDS,
  settle,
  shutDown,
  type SwitchedHost,
  switchOn,
} from "./switch";
