import type { Draft, DraftHost } from "../draft";
import { type Finding, type Path, pathText } from "../fault";
import { isPrivate, isPublic } from "../network";
import { onOneLine, shown } from "../one-line";
import { labelLike } from "../schema/texts";
import { ownValue } from "../source";
import { command, didYouMean } from "../suggest";
import { inWrittenOrder } from "./order";

/** What a host must state, by itself or through its class. */
export function hostFindings(draft: Draft): Finding[] {
  const hasClasses = Object.keys(draft.inventory.classes ?? {}).length > 0;
  return [
    ...(hasClasses ? unknownClasses(draft) : missingClasses(draft)),
    ...architectureFindings(draft),
  ];
}

/** One fault for all hosts, also for those that name no class yet, or are still to be written. */
function missingClasses({ inventory, hosts, isRefused }: Draft): Finding[] {
  const names = hosts.length === 0 ? ["node"] : hosts.map(({ className }) => className ?? "node");
  const refused = [[], ["classes"], ...names.map((name) => ["classes", name])];
  if (refused.some(isRefused)) return [];
  const fields = hosts.some(({ architecture }) => architecture) ? {} : { architecture: "amd64" };
  const example = onOneLine(Object.fromEntries(names.map((name) => [name, { ...fields }])));
  const reason = `is ${"classes" in inventory ? "empty" : "missing"}, but every host needs a class; write a line like \`classes: ${example}\``;
  return [{ path: ["classes"], reason }];
}

function unknownClasses({ inventory, hosts, isRefused }: Draft): Finding[] {
  const classes = Object.keys(inventory.classes ?? {});
  return hosts.flatMap(({ name, className, classKnown }): Finding[] => {
    if (className === undefined || classKnown) return [];
    // Then the fault is the class's own.
    if (isRefused(["classes", className]) || classes.map(labelLike).includes(className)) return [];
    const reason = `there is no class ${shown(className)}; ${didYouMean(className, classes)}`;
    return [{ path: ["hosts", name, "class"], reason }];
  });
}

/** If several hosts of a class have no architecture, that is one mistake, in the class. */
function architectureFindings({ hosts, isRefused }: Draft): Finding[] {
  const missing = hosts.filter(
    ({ name, className = "", classKnown, architecture }) =>
      classKnown &&
      architecture === undefined &&
      !isRefused(["hosts", name, "architecture"]) &&
      !isRefused(["classes", className, "architecture"]),
  );
  return [...new Set(missing.map(({ className }) => className!))].map((className) => {
    const [first, second] = missing.filter((host) => host.className === className);
    const shared = ["classes", className];
    return second === undefined
      ? {
          path: ["hosts", first!.name, "architecture"],
          reason: `is missing; write amd64 or arm64 here or in ${pathText(shared)}`,
        }
      : { path: [...shared, "architecture"], reason: "is missing; write amd64 or arm64" };
  });
}

/**
 * Missing host keys, and how to fetch them. They are not fetched here: trust on first use is what
 * pinning prevents.
 */
export function hostKeyFindings({ hosts, isRefused }: Draft): Finding[] {
  return hosts
    .filter(({ name, hostKey }) => hostKey === undefined && !isRefused(["hosts", name, "hostKey"]))
    .filter(({ name }) => !isRefused(["hosts", name]))
    .map((host) => ({
      path: ["hosts", host.name, "hostKey"],
      reason: `is missing; fetch and check it with \`${command("trust", `--stack STACK ${host.name}`)}\``,
    }));
}

/**
 * Two machines with the same key are clones of one image: whoever controls one can impersonate the
 * other.
 */
export function sharedKeyFindings(
  { hosts, inventory }: Draft,
  isOverlaid: (path: Path) => boolean,
): Finding[] {
  const seen = new Map<string, DraftHost>();
  const written = Object.keys(inventory.hosts ?? {});
  const inOrder = [...hosts].sort((a, b) => written.indexOf(a.name) - written.indexOf(b.name));
  const pathOf = ({ name }: DraftHost) => ["hosts", name, "hostKey"];
  return inWrittenOrder(inOrder, pathOf, isOverlaid).flatMap((host): Finding[] => {
    const blob = host.hostKey?.trim().split(/\s+/)[1];
    if (blob === undefined) return [];
    const other = seen.get(blob);
    if (other === undefined) seen.set(blob, host);
    if (other === undefined || other.address === host.address) return [];
    return [
      {
        path: pathOf(host),
        reason:
          `is also the key of hosts.${other.name}; if one is a clone of the other, create a new key on the clone ` +
          "(`rm /etc/ssh/ssh_host_*; ssh-keygen -A`)",
      },
    ];
  });
}

/**
 * A host with a public address must say whether it needs a firewall: the default is none, which
 * would leave it open.
 */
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

const scalars = ["architecture", "port", "user", "facing"] as const;
const lists = ["roles", "packages", "taints"] as const;

/**
 * Hosts of one class are configured identically, so a host may repeat its class but not contradict
 * it.
 *
 * @param isOverlaid whether a value comes from the overlay. Such a value may contradict the class:
 * it describes the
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
