import type { Draft } from "../draft";
import type { Finding, Path } from "../fault";
import { isPrivate, isPublic } from "../network";
import { ownValue } from "../source";

/** A host with a public address must say whether it needs a firewall: the default is none, which would leave it open. */
export function facingFindings({ hosts, inventory, isRefused }: Draft): Finding[] {
  const atHome = hosts.some(
    ({ address = "", behind }) => isPrivate(address) && behind === undefined,
  );
  const others = atHome ? " (and `behind: home` on the hosts at home)" : "";
  return hosts.flatMap(({ name, className = "", classKnown, address = "", behind }): Finding[] => {
    if (!classKnown || behind !== undefined || !isPublic(address)) return [];
    const own: Path = ["hosts", name, "facing"];
    const shared: Path = ["classes", className, "facing"];
    const declared =
      inventory.hosts?.[name]?.facing ?? ownValue(inventory.classes ?? {}, className)?.facing;
    if (declared !== undefined || isRefused(own) || isRefused(shared)) return [];
    const reason =
      `is missing, but ${address} is a public address; write facing: internet for a firewall${others}, ` +
      "or facing: home if something else protects the host";
    return [{ path: own, reason }];
  });
}
