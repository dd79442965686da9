import type { Reach } from "../../components/releases/expose-schema";
import {
  containerDefaults,
  type ContainerConfig,
} from "../../components/releases/container-schema";
import { hostNetwork } from "../../components/releases/containers";
import type { Page } from "../../components/releases/page-schema";
import { withRole } from "../../inventory/site";
import { aliasesOf, environmentOf, withHosts } from "./environment";
import { leftOutOf } from "./left-out";
import { imageName, type Member, membersOf } from "./members";
import { type Copy, isShared, Mounts, type MountsArgs } from "./mounts";
import { planPage } from "./web-app";
import { Secrets } from "./secrets";
import { keepsHostNetwork, refuseDoublePorts } from "./ports";
import { imageOf, processOf, hasSecretInCommand } from "./process";
import { namedPorts, planReach, type ReachArgs } from "./reach";

export type ImportArgs = Omit<MountsArgs, "secrets"> & Pick<ReachArgs, "isFree">;

/** What a Compose file becomes. */
export interface ImportPlan {
  readonly release: string;
  readonly page: Page | undefined;
  readonly reach: Reach;
  readonly programs: Readonly<Record<string, ContainerConfig>>;
  /** By name. The value is undefined if the files do not contain it. */
  readonly secrets: ReadonlyMap<string, string | undefined>;
  readonly copies: readonly Copy[];
  /** What is left out or differs, in general and by service. */
  readonly notes: {
    readonly general: readonly string[];
    readonly services: ReadonlyMap<string, ReadonlySet<string>>;
  };
}

/** @throws UsageError */
export function planImport(args: ImportArgs): ImportPlan {
  const { release, project, site } = args;
  const services = new Map(
    Object.keys(project.file.services).map((key) => [key, new Set<string>()]),
  );
  const members = membersOf(project, (key, line) => services.get(key)!.add(line));
  refuseDoublePorts(members, project);
  const page = planPage(members, release, project, site);
  const reach = planReach(members, { ...args, page });
  const { secrets, environments } = variablesOf(members, args);
  const mounts = new Mounts(members, { ...args, secrets });
  const programs: Record<string, ContainerConfig> = {};
  for (const member of members)
    programs[member.name] = {
      image: imageOf(member),
      network: networkOf(member),
      ...processOf(member, secrets),
      environment: environments.get(member),
      ...mounts.configOf(member),
    };
  for (const member of members) {
    const config = programs[member.name]!;
    const pod = members.filter(({ name, leader = name }) => leader === member.name);
    const replicas = pod.some((it) => hasSecretInCommand(it, secrets))
      ? 0
      : Number(member.service.deploy?.replicas || 1);
    if (pod.length > 0 && replicas !== containerDefaults.replicas) config.replicas = replicas;
    config.host = hostOf(
      member,
      pod.map(({ name }) => programs[name]!),
      args,
    );
    config.ports = portsOf(member, programs).filter(
      (it) => page?.service !== member.name || it !== page.port,
    );
    const devices = config.devices?.join(", ");
    if (devices) member.note(`is privileged, to open ${devices}`);
    leftOutOf(member.service, Boolean(devices)).forEach(member.note);
  }
  const general = [...project.notes];
  if (Object.values(programs).some(({ memory }) => memory === undefined))
    general.push(
      `a container without \`memory\` is killed if it uses more than ${containerDefaults.memory}`,
    );
  if (members.every((it) => namedPorts(it).length === 0 && !keepsHostNetwork(it.service)))
    general.push("no container has a port, so there is nothing to open in a browser");
  return {
    release,
    page,
    reach,
    programs,
    secrets: secrets.taken,
    copies: mounts.copies,
    notes: { general, services },
  };
}

/** Each member's `environment`, and the secrets that were extracted from them. */
function variablesOf(members: readonly Member[], { project }: ImportArgs) {
  const written = new Map(members.map((it) => [it, [...environmentOf(it, project)]]));
  const aliases = aliasesOf(members);
  const names = members.map(({ name }) => name);
  const secrets = new Secrets(
    [...[...written.values()].flat(), ...project.variables],
    [...names, ...aliases.keys(), ...members.map(({ service }) => imageName(service))],
  );
  const environments = new Map<Member, Record<string, string>>();
  for (const [member, variables] of written) {
    const entries = variables.flatMap(([name, value]) => {
      const text = secrets.hide(
        name,
        withHosts(name, value, (host) => aliases.get(host) ?? host),
      );
      if (
        /.host$/i.test(name) &&
        /^[a-z][\w-]*$/i.test(text) &&
        ![...names, "localhost", "true", "false"].includes(text)
      )
        member.note(
          `${name} is ${text}, but no container here has that name; for one of another release, write CONTAINER.RELEASE`,
        );
      // An empty value would override the image's default.
      return text === "" && value !== "" ? [] : [[name, text] as const];
    });
    environments.set(member, Object.fromEntries(entries));
  }
  return { secrets, environments };
}

function networkOf({ leader, service, note }: Member): string | undefined {
  if (keepsHostNetwork(service)) {
    note(
      "keeps its host's network; it reaches other containers by their names, no longer at localhost",
    );
    return hostNetwork;
  }
  if (service.network_mode === "host")
    note(
      "without network_mode: host, since a port is enough; it and the others reach each other by name, no longer at localhost",
    );
  return leader;
}

/** The worker to pin a pod to, if it needs something that only one machine has. */
function hostOf(
  { note }: Member,
  pod: readonly ContainerConfig[],
  { site }: ImportArgs,
): string | undefined {
  const workers = withRole(site, "worker");
  const [need] = pod.flatMap(({ devices = [], volumes = {}, network }) => [
    ...devices,
    ...Object.values(volumes).flatMap((it) =>
      typeof it === "object" && it.path && !isShared(it.path, site) ? [it.path] : [],
    ),
    ...(network === hostNetwork ? ["its network"] : []),
  ]);
  if (need === undefined || workers.length < 2) return undefined;
  const { name } =
    workers.find(({ facing, state }) => facing === "home" && state !== "offline") ?? workers[0]!;
  note(`is pinned to ${name} for ${need}; if that is the wrong machine, correct \`host\``);
  return name;
}

/** A container with `ports` is reachable only on those, so ports that other containers use for it are added. */
function portsOf(member: Member, programs: ImportPlan["programs"]): (string | number)[] {
  const own = namedPorts(member);
  if (own.length === 0) return [];
  const texts = Object.values(programs).flatMap(
    ({ environment = {}, command = [], files = {} }) => [
      ...Object.entries(environment).map(([name, it]) =>
        name.endsWith("HOST") ? `${it}:${environment[name.replace(/HOST$/, "PORT")] ?? ""}` : it,
      ),
      ...command,
      ...Object.values(files),
    ],
  );
  const named = texts
    .join(" ")
    .matchAll(new RegExp(`(?<![\\w.-])${member.name}:([1-9]\\d{1,4})(?![\\w.])`, "g"));
  const more = [...named]
    .map(([, port]) => Number(port))
    .filter((it) => !own.includes(`${it}/udp`));
  return [...new Set([...own, ...more])];
}
