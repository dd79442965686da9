import { hostNetwork } from "../../components/releases/containers/containers";
import {
  type ContainerConfig,
  containerDefaults,
} from "../../components/releases/schema/container";
import type { Reach } from "../../components/releases/schema/expose";
import type { Page } from "../../components/releases/schema/page";
import { type Site, withRole } from "../../inventory/site";
import { type BuildArgs, buildConfigOf, isBuilt } from "./build";
import { keepLocal } from "./databases";
import { aliasesOf, hostPattern, type NamesArgs, reportDockerNames, textsOf } from "./docker-names";
import { variablesOf } from "./environment";
import { userOf, workerAt } from "./folders";
import { planWebPorts, type WebPort } from "./kept-ports";
import { reportLeftOut } from "./left-out";
import { reportHeaderLogin } from "./logins";
import { imageName, type Member, membersOf } from "./members";
import { type ComposeMount, type Copy, isShared, Mounts, type MountsArgs } from "./mounts";
import { type Note, shortList } from "./notes";
import { reportOpenServices } from "./open-services";
import { reportOwnUrls } from "./own-url";
import { keepsHostNetwork, refuseDoublePorts } from "./ports";
import { hasSecretInCommand, imageOf, processOf } from "./process";
import { namedPorts, planReach, type ReachArgs } from "./reach";
import { readinessOf } from "./readiness";
import { looksRandom } from "./secrets";
import { type Admission, planAdmissions } from "./shared-networks";
import { isSidecar, withJobs } from "./start-order";
import { planPages } from "./web-app";

export type ImportArgs = Omit<MountsArgs, "secrets"> &
  Pick<ReachArgs, "isFree"> &
  Pick<BuildArgs, "folder">;

/** What a Compose file becomes. */
export interface ImportPlan {
  readonly release: string;
  readonly pages: readonly Page[];
  readonly webPorts: readonly WebPort[];
  readonly reach: Reach;
  readonly admissions: readonly Admission[];
  readonly programs: Readonly<Record<string, ContainerConfig>>;
  /** By name. The value is undefined if the files do not contain it. */
  readonly secrets: ReadonlyMap<string, string | undefined>;
  readonly copies: readonly Copy[];
  readonly mounts: readonly ComposeMount[];
  readonly notes: readonly Note[];
  /** Fields that are left out, and that applications do without. */
  readonly unneeded: readonly string[];
}

/** @throws UsageError */
export function planImport(args: ImportArgs): ImportPlan {
  const { release, project } = args;
  const notes = [...project.notes];
  const members = withJobs(
    membersOf(project, (note) => notes.push(note)),
    release,
  );
  refuseDoublePorts(members, project);
  const aliases = aliasesOf(members);
  const variables = variablesOf(members, project, aliases);
  const { secrets } = variables;
  const all = { ...args, members, aliases, variables, secrets };
  const pages = planPages(all);
  reportOwnUrls(pages, all);
  const webPorts = planWebPorts({ ...all, pages });
  const reach = planReach(members, { ...all, pages, webPorts });
  const mounts = new Mounts(members, all);
  const programs: Record<string, ContainerConfig> = {};
  for (const member of members)
    programs[member.name] = {
      ...(isBuilt(member.service, project)
        ? { build: buildConfigOf(member, all) }
        : { image: imageOf(member) }),
      network: networkOf(member),
      runBefore: member.runBefore,
      sidecar: isSidecar(member, members) || undefined,
      ...processOf(member, secrets),
      ...readinessOf(member, all),
      environment: variables.environments.get(member),
      ...mounts.configOf(member),
    };
  for (const member of members) {
    const config = programs[member.name]!;
    const pod = members.filter((candidate) => candidate.pod === member.name);
    const replicas = pod.some((member) => hasSecretInCommand(member, secrets))
      ? 0
      : Number(member.service.deploy?.replicas || 1);
    if (pod.length > 0 && replicas !== containerDefaults.replicas) config.replicas = replicas;
    config.host = hostOf(
      member,
      pod.map(({ name }) => programs[name]!),
      args,
    );
    const ports = portsOf(member, programs);
    config.ports = ports.filter(
      (candidate) =>
        !pages.some(({ service, port }) => service === member.name && port === candidate),
    );
    // The default probe waits for one port, which a first-run wizard on another may have yet to
    // open.
    if (!config.sidecar && ports.filter((port) => typeof port === "number").length > 1)
      config.healthcheck ??= "none";
    reportContainer(member, config);
    reportHeaderLogin(member, variables, args.site);
    reportSqlite(member, config, all);
  }
  for (const member of members)
    keepLocal(member, programs[member.name]!, programs[member.pod]!, args.site);
  const shown = (member: Member) => textsOf(programs[member.name]!);
  const written = [...variables.written.values()].flat();
  const texts = (member: Member) =>
    shown(member).map(([place, text]) => [place, secrets.reveal(text)] as const);
  const ofNames = reportDockerNames({ ...all, written, texts });
  reportShortNames({ ...all, texts });
  if (!args.site.kubernetes?.networkPolicies) reportOpenServices({ members, texts: shown });
  const admissions = planAdmissions({ ...all, texts });
  const unneeded = members.flatMap((member) => reportLeftOut(member, programs[member.name]!));
  if (
    members.every((member) => namedPorts(member).length === 0 && !keepsHostNetwork(member.service))
  )
    notes.push({ text: "no container has a port, so nothing is published", breaks: false });
  return {
    release,
    pages,
    webPorts,
    reach,
    admissions,
    programs,
    secrets: secrets.taken,
    copies: mounts.copies,
    mounts: mounts.all,
    notes: [...notes, ...variables.notes, ...ofNames],
    unneeded,
  };
}

function reportContainer({ service, note }: Member, config: ContainerConfig): void {
  const { devices = [], environment = {}, sidecar, healthcheck } = config;
  if (devices.length > 0) note(`is privileged, to open ${devices.join(", ")}`);
  const random = Object.keys(environment).filter((name) => looksRandom(String(environment[name])));
  if (random.length > 0)
    note(
      `${shortList(random)} may be secret, but stays in the inventory; if it is, move it to \`secrets\` before you commit`,
    );
  if (sidecar && !healthcheck && !service.image?.includes("gluetun"))
    note(
      "the containers in its network wait for its image's HEALTHCHECK; if there is none, write a `healthcheck`, or they may start before it is up",
    );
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
  { warn }: Member,
  pod: readonly ContainerConfig[],
  { site, old }: ImportArgs,
): string | undefined {
  const workers = withRole(site, "worker");
  const [need] = pod.flatMap(({ devices = [], volumes = {}, network }) => [
    ...devices,
    ...Object.values(volumes).flatMap((volume) =>
      typeof volume === "object" && volume.path && !isShared(volume.path, site)
        ? [volume.path]
        : [],
    ),
    ...(network === hostNetwork ? ["its network"] : []),
  ]);
  if (need === undefined || workers.length < 2) return undefined;
  const known = workerAt(old, site) ?? userOf(need, site)?.host;
  const { name } =
    workers.find((host) => host.name === known) ??
    workers.find((host) => host.name === site.volumes?.defaultHost) ??
    workers.find(({ facing, state }) => facing === "home" && state !== "offline") ??
    workers[0]!;
  if (name !== known)
    warn(`is pinned to ${name} for ${need}; if another machine has that, correct \`host\``);
  return name;
}

/**
 * A container with `ports` is reachable only on those, so ports that other containers use for it
 * are added.
 */
function portsOf(member: Member, programs: ImportPlan["programs"]): (string | number)[] {
  const own = namedPorts(member);
  if (own.length === 0) return [];
  const texts = Object.values(programs).flatMap(
    ({ environment = {}, command = [], files = {} }) => [
      ...Object.entries(environment).map(([name, value]) =>
        name.endsWith("HOST")
          ? `${value}:${environment[name.replace(/HOST$/, "PORT")] ?? ""}`
          : value,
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
    .filter((port) => !own.includes(`${port}/udp`));
  return [...new Set([...own, ...more])];
}

/** The variables that Zammad's image hands to nginx's resolver, with their defaults. */
const zammadBackends = {
  ZAMMAD_RAILSSERVER_HOST: "zammad-railsserver",
  ZAMMAD_WEBSOCKET_HOST: "zammad-websocket",
};

/**
 * nginx's own `resolver` ignores the pod's search domains, so it does not find a container by its
 * short name.
 */
function reportShortNames({
  release,
  members,
  texts,
}: Pick<NamesArgs, "release" | "members" | "texts">): void {
  const why = "because nginx resolves it without the search domains";
  for (const member of members) {
    const own = new Map(texts(member));
    // The warning about Docker's DNS server has the same advice.
    const resolving = [...own].filter(([, text]) =>
      /^[^#\n]*\bresolver\s+(?!\s|127\.0\.0\.11\b).*;/m.test(text),
    );
    for (const { name } of members) {
      const full = `${name}.${release}.svc.cluster.local`;
      if (member.service.command?.includes("zammad-nginx"))
        for (const [variable, usual] of Object.entries(zammadBackends))
          if ((own.get(variable) || usual) === name)
            member.warn(`${variable} must become ${full}, ${why}`);
      for (const [place, text] of resolving) {
        // nginx leaves all other names to the system's resolver, when it starts.
        const late =
          text.match(/\bset\s+\$[^;]*|_pass\s[^;]*\$[^;]*|\bserver\s[^;{]*\sresolve\b/g) ?? [];
        if (
          late.some(
            (directive) =>
              hostPattern(name).test(directive) || directive.split(/[\s"']+/).includes(name),
          )
        )
          member.warn(`in ${place}, ${name} must become ${full}, ${why}`);
      }
    }
  }
}

/** Images that keep their data in SQLite unless they are given a database server. */
const usingSqlite =
  /^(uptime-kuma|vaultwarden|jellyfin|plex|pms-docker|emby(server)?|(son|rad|lid|prowl|baz)arr|home-?assistant|navidrome|audiobookshelf|gitea|forgejo|grafana|n8n|pihole)$/;
const server = /postgres|mysql|mariadb/;

/**
 * Notes a SQLite database that is now on NFS. Its locking and its write-ahead log are made for
 * local disks.
 */
function reportSqlite(
  { service, note }: Member,
  { volumes = {}, environment = {} }: ContainerConfig,
  { site, members }: { readonly site: Site; readonly members: readonly Member[] },
): void {
  if (site.nfs === undefined || site.storage !== undefined || site.volumes?.defaultHost) return;
  const hasServer = members.some((member) => server.test(imageName(member.service)));
  const hasSqlite =
    /sqlite/i.test(Object.entries(environment).join()) ||
    (usingSqlite.test(imageName(service)) && !hasServer);
  const claims = Object.entries(volumes).filter(
    ([, volume]) => typeof volume === "string" || volume.size,
  );
  if (hasSqlite && claims.length > 0)
    note(
      `its SQLite database is now on NFS, which many applications do not support; for a local disk, write \`local: true\` and a \`host\` for ${claims.map(([path]) => path).join(" or ")}`,
    );
}
