import type { ContainerConfig } from "../../components/releases/schema/container";
import { labelReason } from "../../inventory/schema/texts";
import { type Aliases, hostPattern } from "./docker-names";
import type { Member } from "./members";
import type { Secrets } from "./secrets";

export interface ReadinessArgs {
  readonly members: readonly Member[];
  readonly aliases: Aliases;
  readonly secrets: Secrets;
}

/**
 * A container's health check and host name. A Service leads only to ready pods, so a check that
 * connects to its own Service would never pass.
 */
export function readinessOf(
  member: Member,
  { members, aliases, secrets }: ReadinessArgs,
): Pick<ContainerConfig, "healthcheck" | "hostname"> {
  const given = hostnameOf(member);
  const check = commandOf(member, secrets);
  if (check === undefined) return { hostname: given };
  const usesName = check.join(" ").search(hostPattern(member.name)) >= 0;
  const hostname = given ?? (usesName && hasOwnNetwork(member) ? member.name : undefined);
  const ownNames = [...members.map((member) => [member.name, member] as const), ...aliases]
    .filter(([name, { pod }]) => pod === member.pod && name !== hostname)
    .map(([name]) => name);
  // An option and its value are separate arguments, so the pattern has to see them together.
  const healthcheck = check.map((arg, index) => {
    const before = `${check.slice(0, index).join(" ")} `;
    return ownNames.reduce(
      (text, name) =>
        (before + text)
          .replace(hostPattern(name), (found, at: number) =>
            at < before.length ? found : "localhost",
          )
          .slice(before.length),
      arg,
    );
  });
  return { hostname, healthcheck };
}

const hasOwnNetwork = ({ name, pod, service }: Member) =>
  pod === name && service.network_mode !== "host";

function hostnameOf(member: Member): string | undefined {
  const { hostname, domainname } = member.service;
  if (!hostname) return undefined;
  const full = domainname && !hostname.includes(".") ? `${hostname}.${domainname}` : hostname;
  const name = full.toLowerCase().replaceAll("_", "-");
  if (!hasOwnNetwork(member)) member.note("without hostname: it has that of the network it shares");
  else if (name.length > 64 || name.split(".").some((label) => labelReason(label)))
    member.note(`without hostname: ${full} is not a DNS name; if it needs one, write \`hostname\``);
  else return name;
  return undefined;
}

function commandOf({ service, note }: Member, secrets: Secrets): string[] | undefined {
  const { test: [kind = "NONE", ...args] = [], disable } = service.healthcheck ?? {};
  if (disable || kind === "NONE") return undefined;
  if (!secrets.showIn(args.join(" "))) return kind === "CMD" ? args : ["/bin/sh", "-c", ...args];
  note("without healthcheck: it has a password");
  return undefined;
}
