import * as ipaddr from "ipaddr.js";
import type { HostNames } from "./plan";

/**
 * /etc/hosts: the lines that Debian ships, then ours. The host's own name resolves to its mesh
 * address, like all others.
 */
export function renderHosts(names: readonly HostNames[]): string {
  return [
    "127.0.0.1\tlocalhost",
    "::1\tlocalhost ip6-localhost ip6-loopback",
    "ff02::1\tip6-allnodes",
    "ff02::2\tip6-allrouters",
    ...names.map((line) => `${line.address}\t${line.names.join(" ")}`),
    "",
  ].join("\n");
}

/**
 * `-F 1` kills chronyd if it makes a system call that it does not need, as in Debian's package.
 * With `-s`, a machine without a clock battery starts at the time of the drift file, which is
 * written each hour, even while no time server answers.
 * @see chronyd(8)
 */
export const chronyOptions = "-F 1 -s";

/**
 * /etc/chrony/chrony.conf. A name may resolve to many servers, so it is a pool; an address is one
 * server.
 * @see chrony.conf(5)
 */
export function renderChrony(timeServers: readonly string[]): string {
  return [
    ...timeServers.map((server) =>
      ipaddr.isValid(server) ? `server ${server} iburst` : `pool ${server} iburst maxsources 2`,
    ),
    "driftfile /var/lib/chrony/chrony.drift",
    "ntsdumpdir /var/lib/chrony",
    // A machine without a battery-backed clock boots in the past, when certificates are not valid
    // yet.
    "makestep 1 3",
    "rtcsync",
    // Without /etc/adjtime, `-s` would treat the hardware clock as local time.
    "rtconutc",
    "",
  ].join("\n");
}
