import type { Script } from "../provider/kind";

/** What gives a machine power, of any kind. Errors say what the device did, and not which machine it was about. */
export interface Switch {
  on(): Promise<void>;
  /** Cuts the power at once. @default absent: it can only switch on */
  off?(): Promise<void>;
  /** Whether there is power now. @default absent: it cannot tell */
  state?(): Promise<"on" | "off">;
  /** Runs on the machine before it shuts down, and prints why `on` will not work. @default absent: it needs nothing there */
  readonly preparation?: Script;
}

/** Asks for the password of the devices of one kind. @throws Error if there is none */
export type Password = () => Promise<string>;
