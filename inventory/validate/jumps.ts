import type { Draft, DraftHost } from "../draft";
import type { Finding } from "../fault";
import { shown } from "../one-line";
import { didYouMean } from "../suggest";

/** Jump hosts exist and are present, and no chain of them is a cycle. */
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
      // Hosts that use the same unknown jump host cannot replace it.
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
    const chain = jumpChain(host, byName);
    if (chain.at(-1) === host.name) {
      return finding(
        chain.length === 2
          ? "is the host itself; write the host to connect through, or remove the line"
          : `leads back to itself (${chain.join(" > ")}); remove \`jump\` from one of them`,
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
function jumpChain(host: DraftHost, byName: ReadonlyMap<string, DraftHost>): string[] {
  const chain = [host.name];
  for (let next = host.jump; next !== undefined; next = byName.get(next)?.jump) {
    const met = chain.includes(next);
    chain.push(next);
    if (met) break;
  }
  return chain;
}
