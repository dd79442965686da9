import { isIPv6 } from "node:net";
import type { Power } from "../../inventory/site";
import type { Passwords } from "../passwords";
import { digitalLoggers } from "./digital-loggers";
import { ipmi } from "./ipmi";
import { shelly } from "./shelly";
import type { Switch } from "./switch";
import { tasmota } from "./tasmota";
import { wakeOnLan } from "./wake-on-lan";

/** What switches a machine; undefined if nothing does, or only tells its watts. */
export function switchOf(power: Power | undefined, passwords: Passwords): Switch | undefined {
  if (power === undefined) return undefined;
  const device = `http://${isIPv6(power.address) ? `[${power.address}]` : power.address}`;
  switch (power.kind) {
    case "shelly":
      return shelly(device);
    case "tasmota":
      return tasmota(device);
    case "digital-loggers":
      return digitalLoggers(device, power.outlet, power.user, () => passwords("digital-loggers"));
    case "ipmi":
      return ipmi(power.address, power.user, () => passwords("ipmi"));
    case "wake-on-lan":
      return wakeOnLan(power.address, power.mac);
    case "json":
      return undefined;
  }
}
