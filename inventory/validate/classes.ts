import type { Draft } from "../draft";
import { type Finding, type Path, pathText } from "../fault";
import { ownValue } from "../source";

const scalars = ["architecture", "port", "user", "facing"] as const;
const lists = ["roles", "packages", "taints"] as const;

/**
 * Hosts of one class are configured identically, so a host may repeat its class but not contradict it.
 *
 * @param isOverlaid whether a value comes from the overlay. Such a value may contradict the class: it describes the
 *   machine that stands in for the host, not how the host is to be configured
 */
export function classFindings(
  { inventory }: Draft,
  isOverlaid: (path: Path) => boolean,
): Finding[] {
  const classes = inventory.classes ?? {};
  return Object.entries(inventory.hosts ?? {}).flatMap(([name, host]) => {
    const className = host?.class;
    if (host === undefined || className === undefined) return [];
    const shared = ownValue(classes, className);
    if (shared === undefined) return [];
    const contradiction = (field: string, value: unknown, rest: Path = []): Finding => ({
      path: ["hosts", name, field, ...rest],
      reason: `contradicts ${pathText(["classes", className])}, which sets ${String(value)}; remove it, or give the host its own class`,
    });
    const findings: Finding[] = [];
    for (const field of scalars) {
      const [own, its] = [host[field], shared[field]];
      if (own !== undefined && its !== undefined && own !== its)
        findings.push(contradiction(field, its));
    }
    for (const field of lists) {
      const [own, its] = [host[field], shared[field]];
      if (own !== undefined && its !== undefined && asSet(own) !== asSet(its)) {
        findings.push(contradiction(field, `[${its.join(", ")}]`));
      }
    }
    for (const [key, value] of Object.entries(host.labels ?? {})) {
      const its = ownValue(shared.labels ?? {}, key);
      if (value !== undefined && its !== undefined && value !== its) {
        findings.push(contradiction("labels", its, [key]));
      }
    }
    return findings.filter(({ path }) => !isOverlaid(path));
  });
}

function asSet(list: readonly (string | undefined)[]): string {
  return [...new Set(list)].sort().join();
}
