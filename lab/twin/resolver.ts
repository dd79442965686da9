import { existsSync, readFileSync } from "node:fs";

/**
 * Where a workstation names its DNS servers. If the first file names only a local stub, the others
 * have the servers that the stub forwards to.
 * @see systemd-resolved.service(8), "/etc/resolv.conf"; NetworkManager.conf(5), "dns"
 */
const resolverFiles = [
  "/etc/resolv.conf",
  "/run/systemd/resolve/resolv.conf",
  "/run/NetworkManager/no-stub-resolv.conf",
];

/**
 * A host's resolv.conf, from the first of the workstation's files that names a usable server. A
 * twin has no IPv6 route, and a loopback address would make CoreDNS forward to itself.
 * @param texts of {@link resolverFiles}
 * @throws Error if none does
 */
export function resolverText(texts: readonly string[]): string {
  const servers = texts
    .map((text) => text.match(/(?<=^[ \t]*nameserver[ \t]+)(?!127\.)\d+(\.\d+){3}/gm))
    .find((found) => found !== null);
  if (servers === undefined)
    throw new Error(
      "this workstation names no DNS server that the lab's hosts can reach, since they cannot use a loopback or IPv6 " +
        'address; add a line with your router\'s address, such as "nameserver 192.168.1.1", to /etc/resolv.conf',
    );
  return servers.map((server) => `nameserver ${server}\n`).join("");
}

/** The resolv.conf for hosts on this workstation. @throws Error as {@link resolverText} does */
export const hostResolver = (): string =>
  resolverText(resolverFiles.filter(existsSync).map((path) => readFileSync(path, "utf8")));
