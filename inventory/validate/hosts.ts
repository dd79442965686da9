import type { Draft, DraftHost } from "../draft";
import { type Finding, type Path, pathText } from "../fault";
import { onOneLine, shown } from "../one-line";
import { labelLike } from "../schema/texts";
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

/** Missing host keys, and how to fetch them. They are not fetched here: trust on first use is what pinning prevents. */
export function hostKeyFindings({ hosts, isRefused }: Draft): Finding[] {
  return hosts
    .filter(({ name, hostKey }) => hostKey === undefined && !isRefused(["hosts", name, "hostKey"]))
    .filter(({ name }) => !isRefused(["hosts", name]))
    .map((host) => ({
      path: ["hosts", host.name, "hostKey"],
      reason: `is missing; fetch and check it with \`${command("trust", `--stack STACK ${host.name}`)}\``,
    }));
}

/** Two machines with the same key are clones of one image: whoever controls one can impersonate the other. */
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
