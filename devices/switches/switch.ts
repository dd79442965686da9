/** What gives a machine power, of any kind. Errors say what the device did, and not which machine it was about. */
export interface Switch {
  on(): Promise<void>;
  /** Cuts the power at once. @default absent: it can only switch on */
  off?(): Promise<void>;
  /** Whether there is power now. @default absent: it cannot tell */
  state?(): Promise<"on" | "off">;
  /** Address of the network card that must be allowed to wake the machine before it shuts down. @default absent: none */
  readonly wakingCard?: string;
}

/** Asks for the password of the devices of one kind. @throws Error if there is none */
export type Password = () => Promise<string>;
