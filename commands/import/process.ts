import { longestStopSeconds } from "../../components/kubernetes/live/pods/stopping";
import { capabilityName } from "../../components/releases/containers/capabilities";
import {
  type ContainerConfig,
  isNamespacedSysctl,
} from "../../components/releases/schema/container";
import { unlimited } from "../../components/releases/schema/resources";
import { withoutGaps } from "./compose/variables";
import type { Member } from "./members";
import { keepsHostNetwork } from "./ports";
import type { Secrets } from "./secrets";

/** A service's image, with a tag. */
export function imageOf({ service }: Member): string {
  const [name = "", digest] = service.image!.split("@");
  const tagged = /:[^/]+$/.test(name) ? name : name.replace(/:?$/, ":latest");
  return digest ? `${tagged}@${digest}` : tagged;
}

/**
 * Whether its command line contains a secret, which must appear neither in the inventory nor in a
 * process list.
 */
export function hasSecretInCommand(
  { service: { entrypoint = [], command = [] } }: Member,
  secrets: Secrets,
): boolean {
  return secrets.showIn([...entrypoint, ...command].join(" "));
}

/** The container's command, user and limits. */
export function processOf(member: Member, secrets: Secrets): Omit<ContainerConfig, "image"> {
  const { service } = member;
  return {
    ...startOf(member, secrets),
    memory: service.deploy?.resources?.limits?.memory ?? service.mem_limit ?? unlimited,
    cpu: service.deploy?.resources?.limits?.cpus ?? service.cpus,
    sysctls: sysctlsOf(member),
    user: userOf(member),
    groups: groupsOf(member),
    stopTimeout: stopTimeoutOf(member),
    capabilities: {
      add: service.cap_add?.map(capabilityName),
      drop: service.cap_drop?.map(capabilityName),
    },
    readOnlyRoot: service.read_only || undefined,
  };
}

function startOf(
  member: Member,
  secrets: Secrets,
): Pick<ContainerConfig, "entrypoint" | "command"> {
  const { entrypoint, command } = member.service;
  // Kubernetes treats an empty entrypoint as unset, and would use the image's.
  if (!hasSecretInCommand(member, secrets))
    return entrypoint?.join("") === "" ? { entrypoint: command } : { entrypoint, command };
  member.warn(
    "is stopped, and without its command: that has a password; pass it in `environment` or `files`, write the rest as `command`, and remove `replicas: 0`",
  );
  return {};
}

function sysctlsOf({ service, warn }: Member): ContainerConfig["sysctls"] {
  const entries = Object.entries(service.sysctls ?? {}).flatMap(([name, written]) => {
    const value = withoutGaps(written ?? "").trim();
    if (value === "") return [];
    if (isNamespacedSysctl(name) && !(name.startsWith("net.") && keepsHostNetwork(service)))
      return [[name, /^(0|[1-9]\d{0,8})$/.test(value) ? Number(value) : value] as const];
    warn(`without the sysctl ${name}: it applies to the whole machine, so set it there`);
    return [];
  });
  return Object.fromEntries(entries);
}

function stopTimeoutOf({ service, note }: Member): string | undefined {
  const { stop_grace_period: wanted } = service;
  if (!wanted) return undefined;
  const seconds = Math.min(wanted, longestStopSeconds);
  const timeout = seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`;
  if (seconds < wanted) note(`stop_grace_period is cut to ${timeout}, the longest \`stopTimeout\``);
  return timeout;
}

function userOf({ service: { user = "" }, warn }: Member): ContainerConfig["user"] {
  const numbers = user.replace(/\broot\b/g, "0");
  if (/^\d+$/.test(numbers)) return Number(numbers);
  if (/^\d+:\d+$/.test(numbers)) return numbers;
  if (user)
    warn(
      `without user "${user}": write the number that \`id\` prints in the container as \`user\``,
    );
  return undefined;
}

/** A name means the image's group, whose number only the image knows. */
function groupsOf({ service: { group_add = [] }, warn }: Member): number[] {
  return group_add.flatMap((group) => {
    if (/^\d{1,9}$/.test(group)) return Number(group);
    warn(
      `without the group "${group}": write the number that \`id\` prints for it in the container in \`groups\``,
    );
    return [];
  });
}
