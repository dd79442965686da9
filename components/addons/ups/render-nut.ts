import type { Host } from "#inventory/site";
import { sha256 } from "#provider/text";
import { powerDownFlag, scripts, units } from "./places";
import { upsName } from "./plan";
import { nutPort, type OwnUps } from "./schema";

/** One word of NUT's files and of its protocol. `#` begins a comment even between quotes. */
const quoted = (word: string) => `"${word.replace(/["#\\]/g, "\\$&")}"`;

export interface Login {
  readonly user: string;
  readonly password: string;
  readonly role: "primary" | "secondary";
}

/** May start the shutdown of the site. The hash turns any secret into a word that NUT accepts. */
export const primaryLogin = (secret: string): Login => ({
  user: "primary",
  password: sha256(secret),
  role: "primary",
});

/**
 * No secret: this login only makes the primary wait, for 15 seconds at most. Reading needs none.
 */
export const secondaryLogin: Login = {
  user: "secondary",
  password: "secondary",
  role: "secondary",
};

/** @see ups.conf(5) */
export function renderDriver({ driver, port, options }: OwnUps): string {
  const lines = Object.entries({ driver, port, ...options }).flatMap(([name, value]) => {
    if (typeof value === "boolean") return value ? `${name}\n` : [];
    return `${name} = ${quoted(String(value))}\n`;
  });
  return `[${upsName}]\n${lines.join("")}`;
}

/** @see upsd.conf(5) */
export const renderServer = ({ meshAddress }: Host): string => `LISTEN ${meshAddress} ${nutPort}\n`;

/** @see upsd.users(5) */
export function renderUsers(logins: readonly Login[]): string {
  return logins
    .map(({ user, password, role }) => `[${user}]\npassword = ${password}\nupsmon ${role}\n`)
    .join("");
}

/**
 * upsmon exits after its SHUTDOWNCMD, and takes its unit's processes with it, so the shutdown gets
 * a unit of its own.
 * @param address "ups@nas"
 * @see upsmon.conf(5)
 */
export function renderMonitor(address: string, { user, password, role }: Login): string {
  // upsmon sends the password as it is, and the server parses it once more.
  const sent = /^[\w.-]+$/.test(password) ? password : quoted(password.replace(/\p{Cc}/gu, ""));
  const shutdown = `/usr/bin/systemd-run --unit=${units.shutdown} --property=TimeoutStopSec=5 /bin/sh ${scripts.shutdown}`;
  return [
    `MONITOR ${address} 1 ${user} ${quoted(sent)} ${role}`,
    `SHUTDOWNCMD ${quoted(shutdown)}`,
    "FINALDELAY 0",
    ...(role === "primary" ? [`POWERDOWNFLAG ${powerDownFlag}`] : []),
    "",
  ].join("\n");
}
