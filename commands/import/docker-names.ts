import type { ContainerConfig } from "../../components/releases/schema/container";
import type { Member } from "./members";
import { type Note, shortList } from "./notes";

// Docker resolves names that a cluster does not. Variables are corrected, and every other use is
// reported.

/** The containers, keyed by the other names that they had in Docker. */
export type Aliases = ReadonlyMap<string, Member>;

const networkAliases = ({ service }: Member) =>
  Object.values(service.networks ?? {}).flatMap((network) => network?.aliases ?? []);

export function aliasesOf(members: readonly Member[]): Aliases {
  const links = members
    .flatMap(({ service }) => service.links ?? [])
    .map((link) => link.split(":"));
  return new Map(
    members.flatMap((member) => {
      const { container_name, hostname } = member.service;
      return [
        member.key,
        container_name,
        // A full host name is normally in public DNS too.
        hostname?.includes(".") ? undefined : hostname,
        ...networkAliases(member),
        ...links.map(([to, alias]) => (to === member.key ? alias : undefined)),
      ].flatMap((alias) =>
        alias && !members.some(({ name }) => name === alias) ? [[alias, member] as const] : [],
      );
    }),
  );
}

/**
 * Matches a name where its surroundings show that it means a host: in a URL, before a port, or
 * after `host=` or `-h`.
 */
export function hostPattern(name: string): RegExp {
  const host = `(?<![\\w.-])${name.replace(/[^\w-]/g, "\\$&")}(?![\\w.-])`;
  const before = String.raw`://(?:[^/\s]*@)?|@tcp\(|/dev/tcp/|(?:host(?:name)?|server)["']?\s*[=: ]\s*["']?|\s-[hH]\s+|\bnc\s(?:-\w+\s(?:\d\s)?)*`;
  return new RegExp(
    `(?<=${before})${host}(?![^/\\s,]*@)|(?<![/\\w])${host}(?=:\\d+\\b(?!@))`,
    "gi",
  );
}

/** Whether one of a container's texts has a name as that of a host. */
export const namesHost = ([place, text]: readonly [string, string], name: string): boolean =>
  text.search(hostPattern(name)) >= 0 || (text === name && /host|server/i.test(place));

/** A variable's value, with the aliases in it replaced by the containers' names. */
export function withoutAliases(
  member: Member,
  [variable, value]: readonly [string, string],
  aliases: Aliases,
): string {
  const isHost = /(hosts?|hostname|server|addr|address)$/i.test(variable);
  return [...aliases].reduce((text, [alias, owner]) => {
    // A dotted name may also be the public one, which a certificate or the container itself needs.
    if (alias.includes(".") && (owner === member || text.includes(`https://${alias}`))) return text;
    return isHost && text === alias ? owner.name : text.replace(hostPattern(alias), owner.name);
  }, value);
}

/** A container's texts, each with the place that the user has to edit. */
export function textsOf(config: ContainerConfig): (readonly [place: string, text: string])[] {
  const { environment = {}, entrypoint = [], command = [], files = {}, healthcheck } = config;
  return [
    ...Object.entries(environment).map(([name, value]) => [name, String(value)] as const),
    ["its command", [...entrypoint, ...command].join(" ")],
    ["its healthcheck", Array.isArray(healthcheck) ? healthcheck.join(" ") : ""],
    ...Object.entries(files),
  ];
}

export interface NamesArgs {
  readonly release: string;
  readonly members: readonly Member[];
  readonly aliases: Aliases;
  /** The containers' texts, with their secrets. */
  readonly texts: (member: Member) => readonly (readonly [string, string])[];
  /** The variables as they were written. */
  readonly written: readonly (readonly [string, string])[];
}

/**
 * Warns of each name or address that worked only in Docker. @returns the notes about the whole file
 */
export function reportDockerNames(args: NamesArgs): Note[] {
  const { members, aliases, written } = args;
  const lost = lostNames(args);
  for (const member of members)
    for (const [pattern, advice] of lost) {
      const places = args.texts(member).filter(([, text]) => text.search(pattern) >= 0);
      if (places.length > 0)
        member.warn(`in ${shortList(places.map(([place]) => place))}, ${advice}`);
    }
  const unseen: string[] = [];
  for (const [alias, owner] of members.length > 1 ? aliases : []) {
    if (owner.runBefore) continue;
    const isUsed = written.some(([, value]) => value.includes(alias));
    // Nobody declares an alias without a use for it, so that use is a default of an image or a file
    // in a volume.
    if (networkAliases(owner).includes(alias) && !isUsed)
      owner.warn(
        `its alias ${alias} no longer resolves; write ${owner.name} in the setting that has this name, which may be an image's default`,
      );
    else if (!isUsed && mayBeConfigured(alias, owner, members))
      unseen.push(`${alias} is now ${owner.name}`);
  }
  const text = `if settings in a volume or an image use Docker's names, correct them: ${shortList(unseen)}`;
  return unseen.length > 0 ? [{ text, breaks: false }] : [];
}

/**
 * A `container_name` is mostly for `docker ps`. It gets into settings where users connect
 * applications to each other.
 */
function mayBeConfigured(alias: string, owner: Member, members: readonly Member[]): boolean {
  const published = members.filter(({ service }) => service.ports?.length);
  const isLabel = [owner.service.container_name, owner.service.hostname].includes(alias);
  return alias === owner.key || !isLabel || (published.includes(owner) && published.length > 1);
}

function lostNames({ release, members, aliases }: NamesArgs): (readonly [RegExp, string])[] {
  const whole = (text: string) =>
    new RegExp(`(?<![\\w.-])${text.replace(/[^\w-]/g, "\\$&")}(?![\\w.-])`);
  return [
    [
      whole("127.0.0.11"),
      `127.0.0.11 is Docker's DNS server, which does not exist here; write kube-dns.kube-system.svc.cluster.local, and containers' names in full, like ${members.at(-1)!.name}.${release}.svc.cluster.local`,
    ],
    [
      /\b(host|gateway)\.(docker|containers)\.internal\b|\b172\.17\.0\.1\b/,
      "Docker's name or address for its host does not exist here; write that machine's address",
    ],
    ...[...aliases].map(
      ([alias, { name }]) =>
        [hostPattern(alias), `${alias} no longer leads to that container; write ${name}`] as const,
    ),
    ...members.flatMap(({ name, service }) =>
      Object.values(service.networks ?? {}).flatMap((network) =>
        network?.ipv4_address
          ? [
              [
                whole(network.ipv4_address),
                `${network.ipv4_address} was the address of ${name} in Docker; write its name, or the release's \`address\``,
              ] as const,
            ]
          : [],
      ),
    ),
  ];
}
