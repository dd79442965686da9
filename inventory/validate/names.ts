import type { Draft } from "../draft";
import type { Finding } from "../fault";
import { isLoopback } from "../network";
import { labelReason } from "../schema/texts";

/** Names that every /etc/hosts contains already, besides those of the machine itself. */
const groupNames = ["ip6-allnodes", "ip6-allrouters"];

/**
 * Names become host names, node names and resource names, so they must be DNS labels and
 * unambiguous.
 */
export function nameFindings({ inventory }: Draft): Finding[] {
  const sections = ["classes", "hosts", "peers", "neighbours"] as const;
  const findings = sections.flatMap((section) => entryNameFindings(section, inventory[section]));
  for (const section of ["hosts", "neighbours"] as const) {
    for (const name of Object.keys(inventory[section] ?? {})) {
      if (isLoopback(name) || groupNames.includes(name)) {
        findings.push({
          path: [section, name],
          reason: "is reserved in every /etc/hosts; choose another name",
        });
      }
    }
  }
  for (const name of Object.keys(inventory.hosts ?? {})) {
    const short = name.replace(/-containerd$/, "");
    if (short !== name && Object.hasOwn(inventory.hosts ?? {}, short)) {
      // Two resources with the same name would fail the run halfway.
      const reason = `the containerd of hosts.${short} is called ${name} too; choose another name`;
      findings.push({ path: ["hosts", name], reason });
    }
    for (const section of ["peers", "neighbours"] as const) {
      if (Object.hasOwn(inventory[section] ?? {}, name)) {
        findings.push({
          path: [section, name],
          reason: `a host has the same name (hosts.${name}); rename one of the two`,
        });
      }
    }
  }
  return findings;
}

/** For a section whose keys are names. @param ownReason the section's own validation of a name */
export function entryNameFindings(
  section: string,
  entries: object | undefined,
  ownReason?: (name: string) => string | undefined,
): Finding[] {
  return Object.keys(entries ?? {}).flatMap((name, _, names): Finding[] => {
    const reason = labelReason(name, names) ?? numberReason(name) ?? ownReason?.(name);
    return reason === undefined ? [] : [{ path: [section, name], reason }];
  });
}

/** YAML and JavaScript read such a name as a number, and JavaScript puts it before all others. */
function numberReason(name: string): string | undefined {
  return /^\d+$/.test(name) ? "a name of only digits is read as a number; add a letter" : undefined;
}
