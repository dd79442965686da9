import { ask } from "../http";
import type { Switch } from "./switch";

/** @param device "http://192.168.1.61" @see shelly-api-docs.shelly.cloud, Gen2, Switch.Set and Switch.GetStatus */
export function shelly(device: string): Switch {
  const turn = async (on: boolean) => {
    await ask(`${device}/rpc/Switch.Set?id=0&on=${on}`);
  };
  return {
    on: () => turn(true),
    off: () => turn(false),
    async state() {
      const answer = await ask(`${device}/rpc/Switch.GetStatus?id=0`);
      const { output } = (await answer.json()) as { output: boolean };
      return output ? "on" : "off";
    },
  };
}
