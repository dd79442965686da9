import type { Draft, DraftHost } from "../draft";
import type { Finding } from "../fault";
import { shown } from "../one-line";
import { didYouMean } from "../suggest";

/** Jump hosts exist and are on, and every chain of them ends. */
export function jumpFindings({ hosts, inventory, isRefused }: Draft): Finding[] {
  const byName = new Map(hosts.map((host) => [host.name, host]));
  return hosts.flatMap((host): Finding[] => {
    if (host.jump === undefined) return [];
    const finding = (reason: string) => [{ path: ["hosts", host.name, "jump"], reason }];
    const jump = byName.get(host.jump);
    if (jump === undefined) {
      if (isRefused(["hosts", host.jump])) return [];
      if (Object.hasOwn(inventory.peers ?? {}, host.jump))
        return finding(
          `${shown(host.jump)} is a peer, but a jump host must be managed; write the host to connect through, or remove the line`,
        );
      // Hosts behind the same unknown one are no way to it.
      const others = hosts.filter(({ name, jump }) => name !== host.name && jump !== host.jump);
      const advice =
        others.length === 0
          ? "a jump host must be a managed host: add it under `hosts`, and write its name here"
          : didYouMean(
              host.jump,
              others.map(({ name }) => name),
            );
      return finding(`there is no host ${shown(host.jump)}; ${advice}`);
    }
    const way = wayTo(host, byName);
    if (way.at(-1) === host.name) {
      return finding(
        way.length === 2
          ? "is the host itself; write the host to connect through, or remove the line"
          : `leads back to itself (${way.join(" > ")}); remove \`jump\` from one of them`,
      );
    }
    if (jump.state !== "present" && host.state === "present") {
      return finding(
        `${jump.name} is declared ${jump.state}, so it cannot be a jump host; write \`state: ${jump.state}\` here too, or another host`,
      );
    }
    return [];
  });
}

/** Names from a host along its jump hosts, up to the first that is reached directly or repeats. */
function wayTo(host: DraftHost, byName: ReadonlyMap<string, DraftHost>): string[] {
  const way = [host.name];
  for (let next = host.jump; next !== undefined; next = byName.get(next)?.jump) {
    const met = way.includes(next);
    way.push(next);
    if (met) break;
  }
  return way;
}
