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
import { Passwords } from "./secrets";
import { keepsHostNetwork, refuseDoublePorts } from "./ports";
import { imageOf, processOf, startsWithPassword } from "./process";
import { namedPorts, planReach, type ReachArgs } from "./reach";

export type ImportArgs = Omit<MountsArgs, "passwords"> & Pick<ReachArgs, "isFree">;

/** What a Compose file becomes. */
export interface ImportPlan {
  readonly release: string;
  readonly page: Page | undefined;
  readonly reach: Reach;
  readonly programs: Readonly<Record<string, ContainerConfig>>;
  /** By name. Undefined is a value that the files do not have. */
  readonly passwords: ReadonlyMap<string, string | undefined>;
  readonly copies: readonly Copy[];
  /** What is left out or differs, in the file as a whole and by service. */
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
  const { passwords, environments } = variablesOf(members, args);
  const mounts = new Mounts(members, { ...args, passwords });
  const programs: Record<string, ContainerConfig> = {};
  for (const member of members)
    programs[member.name] = {
      image: imageOf(member),
      network: networkOf(member),
      ...processOf(member, passwords),
      environment: environments.get(member),
      ...mounts.wordsOf(member),
    };
  for (const member of members) {
    const words = programs[member.name]!;
    const pod = members.filter(({ name, leader = name }) => leader === member.name);
    const replicas = pod.some((it) => startsWithPassword(it, passwords))
      ? 0
      : Number(member.service.deploy?.replicas || 1);
    if (pod.length > 0 && replicas !== containerDefaults.replicas) words.replicas = replicas;
    words.host = hostOf(
      member,
      pod.map(({ name }) => programs[name]!),
      args,
    );
    words.ports = portsOf(member, programs).filter(
      (it) => page?.service !== member.name || it !== page.port,
    );
    const devices = words.devices?.join(", ");
    if (devices) member.note(`is privileged, to open ${devices}`);
    leftOutOf(member.service, Boolean(devices)).forEach(member.note);
  }
  const general = [...project.notes];
  if (Object.values(programs).some(({ memory }) => memory === undefined))
    general.push(
      `a program without \`memory\` is ended if it takes more than ${containerDefaults.memory}`,
    );
  if (members.every((it) => namedPorts(it).length === 0 && !keepsHostNetwork(it.service)))
    general.push("no program has a port, so there is nothing to open in a browser");
  return {
    release,
    page,
    reach,
    programs,
    passwords: passwords.taken,
    copies: mounts.copies,
    notes: { general, services },
  };
}

/** Each member's `environment`, and the passwords that are taken out of them. */
function variablesOf(members: readonly Member[], { project }: ImportArgs) {
  const written = new Map(members.map((it) => [it, [...environmentOf(it, project)]]));
  const aliases = aliasesOf(members);
  const names = members.map(({ name }) => name);
  const passwords = new Passwords(
    [...[...written.values()].flat(), ...project.variables],
    [...names, ...aliases.keys(), ...members.map(({ service }) => imageName(service))],
  );
  const environments = new Map<Member, Record<string, string>>();
  for (const [member, variables] of written) {
    const entries = variables.flatMap(([name, value]) => {
      const text = passwords.hide(
        name,
        withHosts(name, value, (host) => aliases.get(host) ?? host),
      );
      if (
        /.host$/i.test(name) &&
        /^[a-z][\w-]*$/i.test(text) &&
        ![...names, "localhost", "true", "false"].includes(text)
      )
        member.note(
          `${name} says ${text}, which no program here is called; one of another release is PROGRAM.RELEASE`,
        );
      // An empty value would hide the image's own.
      return text === "" && value !== "" ? [] : [[name, text] as const];
    });
    environments.set(member, Object.fromEntries(entries));
  }
  return { passwords, environments };
}

function networkOf({ leader, service, note }: Member): string | undefined {
  if (keepsHostNetwork(service)) {
    note(
      "keeps its host's network; it reaches other programs by their names, no longer at localhost",
    );
    return hostNetwork;
  }
  if (service.network_mode === "host")
    note(
      "without network_mode: host, since a port does; it and the others meet by name, no longer at localhost",
    );
  return leader;
}

/** The worker for a pod that needs what only one machine has. */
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
  note(`is tied to ${name} for ${need}; if that is the wrong machine, correct \`host\``);
  return name;
}

/** A program with ports answers only at these, so those that the others name for it count too. */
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
