import { parseDocument } from "yaml";
import { digitalLoggersSimulator, type Outlets } from "../../devices/simulators";
import type { Machines } from "./machines";

/**
 * A twin's overlay with a simulated MaaS, and without the host keys of the machines that it
 * installs: theirs are those that the inventory pins.
 */
export function withMaas(overlay: string, url: string, machines: readonly string[]): string {
  const document = parseDocument(overlay);
  for (const name of machines) document.deleteIn(["hosts", name, "hostKey"]);
  document.set("maas", { url });
  return document.toString({ lineWidth: 0 });
}

/** A simulated switch by Digital Loggers, with an outlet for each machine of a twin. */
export class PowerStrip {
  readonly password = "sesame";
  /** What was switched, in order: "node1 off". */
  readonly log: string[] = [];
  /** Of this process alone: the inventory cannot name a port. */
  private readonly address = `127.70.${(process.pid >> 8) % 256}.${process.pid % 256}`;
  private readonly done = new Map<string, Promise<void>>();

  constructor(private readonly machines: Machines) {}

  async start(): Promise<void> {
    const { names } = this.machines;
    const outlets: Outlets = Object.fromEntries(names.map((_, n) => [n + 1, true]));
    const place = { host: this.address, port: 80 };
    await digitalLoggersSimulator(outlets, this.password, place, (outlet, on) =>
      this.turn(names[outlet - 1]!, on),
    );
  }

  /** A twin's overlay in which its machines are plugged in here. */
  plugIn(overlay: string): string {
    const document = parseDocument(overlay);
    this.machines.names.forEach((name, n) => {
      const power = {
        kind: "digital-loggers",
        address: this.address,
        outlet: n + 1,
        user: "admin",
      };
      document.setIn(["hosts", name, "power"], power);
    });
    return document.toString({ lineWidth: 0 });
  }

  /** A switch answers at once, and what happens to a machine takes its time. */
  private turn(name: string, on: boolean): void {
    this.log.push(`${name} ${on ? "on" : "off"}`);
    const act = () => (on ? this.machines.givePower(name) : this.machines.cutPower(name));
    this.done.set(name, (this.done.get(name) ?? Promise.resolve()).then(act));
  }
}
