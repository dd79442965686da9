import { longestStopSeconds } from "../../components/kubernetes/live/pods/stopping";
import { capabilityName } from "../../components/releases/capabilities";
import type { ContainerConfig } from "../../components/releases/container-schema";
import type { Member } from "./members";
import type { Secrets } from "./secrets";

/** A service's image, with a tag. */
export function imageOf({ service, note }: Member): string {
  const [name = "", digest] = service.image!.split("@");
  const tagged = /:[^/]+$/.test(name) ? name : name.replace(/:?$/, ":latest");
  if (digest) return `${tagged}@${digest}`;
  if (!/:[^/]*\d[^/]*$/.test(tagged))
    note(`${tagged} may be newer than what you run; write your version before you lock it`);
  return tagged;
}

/** Whether its command line contains a secret, which must appear neither in the inventory nor in a process list. */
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
    healthcheck: healthcheckOf(member, secrets),
    memory: service.deploy?.resources?.limits?.memory ?? service.mem_limit,
    user: userOf(member),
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
  member.note(
    "is stopped, and without its command: that has a password; pass it in `environment` or `files`, write the rest as `command`, and remove `replicas: 0`",
  );
  return {};
}

function healthcheckOf({ service, note }: Member, secrets: Secrets): string[] | undefined {
  const { test: [kind = "NONE", ...args] = [], disable } = service.healthcheck ?? {};
  if (disable || kind === "NONE") return undefined;
  if (!secrets.showIn(args.join(" "))) return kind === "CMD" ? args : ["/bin/sh", "-c", ...args];
  note("without healthcheck: it has a password");
  return undefined;
}

function stopTimeoutOf({ service, note }: Member): string | undefined {
  const { stop_grace_period: wanted } = service;
  if (!wanted) return undefined;
  const seconds = Math.min(wanted, longestStopSeconds);
  const timeout = seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`;
  if (seconds < wanted) note(`stop_grace_period is cut to ${timeout}, the longest \`stopTimeout\``);
  return timeout;
}

function userOf({ service: { user = "" }, note }: Member): ContainerConfig["user"] {
  const numbers = user.replace(/\broot\b/g, "0");
  if (/^\d+$/.test(numbers)) return Number(numbers);
  if (/^\d+:\d+$/.test(numbers)) return numbers;
  if (user)
    note(
      `without user "${user}": write the number that \`id\` prints in the container as \`user\``,
    );
  return undefined;
}
