import type { Draft } from "../draft";
import type { Finding, Path } from "../fault";
import { canonical } from "../network";
import { inWrittenOrder } from "./order";

/** Fields that only some kinds have, with the kinds that require them. */
const special = {
  page: { kinds: ["json"], example: "meter/0" },
  watts: { kinds: ["json"], example: "power" },
  outlet: { kinds: ["digital-loggers"], example: "3" },
  mac: { kinds: ["wake-on-lan"], example: "8c:ec:4b:00:1a:2f" },
  user: { kinds: ["digital-loggers", "ipmi"], example: "admin" },
} as const;

/** Each kind has its own fields, and no two hosts are switched together. */
export function powerFindings(draft: Draft, isOverlaid: (path: Path) => boolean): Finding[] {
  return [...fieldFindings(draft), ...sharedFindings(draft, isOverlaid)];
}

function fieldFindings({ hosts, isRefused }: Draft): Finding[] {
  return hosts.flatMap(({ name, power }): Finding[] => {
    const path = ["hosts", name, "power"];
    const kind = power?.kind;
    if (kind === undefined) return [];
    return (Object.keys(special) as (keyof typeof special)[]).flatMap((field): Finding[] => {
      const own = [...path, field];
      const { kinds, example } = special[field];
      const has = power?.[field] !== undefined || isRefused(own);
      if (has === kinds.some((candidate) => candidate === kind)) return [];
      return has
        ? [{ path: own, reason: `belongs to \`kind: ${kinds.join("` or `")}\`; remove this` }]
        : [
            {
              path,
              reason: `is missing \`${field}\`, which \`kind: ${kind}\` needs; add it like \`${field}: ${example}\``,
            },
          ];
    });
  });
}

/** `json` switches nothing, so one meter may serve two hosts. */
function sharedFindings(
  { hosts, inventory }: Draft,
  isOverlaid: (path: Path) => boolean,
): Finding[] {
  const seen = new Map<string, string>();
  const pathOf = (name: string) => ["hosts", name, "power"];
  const names = Object.keys(inventory.hosts ?? {});
  return inWrittenOrder(names, pathOf, isOverlaid).flatMap((name): Finding[] => {
    const power = hosts.find((host) => host.name === name)?.power;
    if (power?.address === undefined || power.kind === undefined || power.kind === "json")
      return [];
    const { kind, address, outlet, mac } = power;
    // The field that distinguishes the hosts is missing or refused, which is reported already.
    if ((kind === "wake-on-lan" && !mac) || (kind === "digital-loggers" && !outlet)) return [];
    const place = JSON.stringify([kind, canonical(address), outlet, mac?.toLowerCase()]);
    const other = seen.get(place);
    if (other === undefined) {
      seen.set(place, name);
      return [];
    }
    const reason = `is also the power device of hosts.${other}, so they would be switched off together; write this host's own`;
    return [{ path: pathOf(name), reason }];
  });
}
