import { execFile } from "node:child_process";
import type { Password, Switch } from "./switch";

const PATIENCE_SECONDS = 30;

/** The machine's own controller, through Debian's ipmitool on this workstation. @see ipmitool(1), chassis power */
export function ipmi(address: string, user: string, password: Password): Switch {
  // Enough to switch. By default it asks for an administrator's session, which is refused to a user with fewer rights.
  const device = ["-I", "lanplus", "-H", address, "-U", user, "-L", "OPERATOR", "-E"];
  const power = async (command: string) =>
    ipmitool([...device, "chassis", "power", command], await password());
  return {
    on: async () => void (await power("on")),
    off: async () => void (await power("off")),
    state: async () => ((await power("status")).includes("is on") ? "on" : "off"),
  };
}

/** The password is in its environment, where no process list shows it. */
function ipmitool(words: readonly string[], password: string): Promise<string> {
  const env = { ...process.env, IPMI_PASSWORD: password };
  return new Promise((resolve, reject) =>
    execFile("ipmitool", words, { env, timeout: PATIENCE_SECONDS * 1000 }, (error, out, said) => {
      if (error === null) return resolve(out);
      if (error.code === "ENOENT")
        return reject(new Error("ipmitool is not on this machine; install Debian's package of it"));
      const reason = error.killed
        ? `no answer within ${PATIENCE_SECONDS} seconds`
        : said.trim().split("\n").at(-1);
      reject(new Error(`ipmitool: ${reason}; check its address, user and password`));
    }),
  );
}
