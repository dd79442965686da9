/** What commands use of this layer. */
export { confining } from "./confine";
export type { DataContext } from "./context";
export { inheritedVariable } from "./lease";
export { heldLeases } from "./operation";
export { runStep } from "./steps";
export { hasStalled, runWatched, stallSeconds, unlimitedSeconds } from "./watchdog";
