import type { Site } from "../../inventory/site";
import type { ComposeFile } from "./compose/service";
import { type Aliases, namesHost, textsOf } from "./docker-names";
import type { Member } from "./members";

/**
 * A connection between the imported release and another, which `networkPolicy.from` of the server
 * has to admit.
 */
export interface Admission {
  readonly client: string;
  readonly server: string;
}

export interface SharedNetworkArgs {
  readonly release: string;
  readonly site: Site;
  readonly project: { readonly file: ComposeFile };
  readonly members: readonly Member[];
  readonly aliases: Aliases;
  /** The containers' texts, with their secrets. */
  readonly texts: (member: Member) => readonly (readonly [string, string])[];
}

/**
 * A Compose file does not say who else is in a shared network, and a reverse proxy's often has
 * every project. So a release is admitted where its settings name a container of the other,
 * whichever of the two is imported first.
 */
export function planAdmissions(args: SharedNetworkArgs): Admission[] {
  if (!args.site.kubernetes?.networkPolicies) return [];
  const declared = args.project.file.networks ?? {};
  return args.members.flatMap((member) => {
    const shared = Object.keys(member.service.networks ?? { default: {} }).filter(
      (name) => declared[name]?.external || declared[name]?.name,
    );
    if (shared.length === 0) return [];
    const found = [...serversOf(member, args), ...clientsOf(member, args)];
    if (found.length === 0)
      member.note(
        `no other release is known to use its network ${shared.join(", ")}; add those that connect to it to \`networkPolicy.from\` (docs/guides/network-policies.md)`,
      );
    return found;
  });
}

function serversOf(
  member: Member,
  { release, site, members, aliases, texts }: SharedNetworkArgs,
): Admission[] {
  const isNamed = (name: string) =>
    !aliases.has(name) &&
    !members.some((member) => member.name === name) &&
    texts(member).some((text) => namesHost(text, name));
  const candidates = site.releases.flatMap(({ name: server, namespace, programs = [] }) =>
    programs.flatMap(({ name }) => {
      // A project of one service often has its name as the `container_name`.
      const host = [name, ...(programs.length === 1 ? [server] : [])].find(isNamed);
      return host === undefined ? [] : { host, server, service: `${name}.${namespace}` };
    }),
  );
  return [...new Set(candidates.map(({ host }) => host))].flatMap((host) => {
    const meant = candidates.filter((candidate) => candidate.host === host);
    const advice = `write ${meant.map(({ service }) => service).join(" or ")} for ${host}`;
    if (meant.length > 1) {
      member.warn(`${advice}, and add ${release} to that release's \`networkPolicy.from\``);
      return [];
    }
    const { server } = meant[0]!;
    member.warn(`${advice}, which is in the release ${server}; that now admits ${release}`);
    return { client: release, server };
  });
}

function clientsOf(member: Member, { release, site, aliases }: SharedNetworkArgs): Admission[] {
  const names = [
    member.name,
    ...[...aliases.keys()].filter((alias) => aliases.get(alias) === member),
  ];
  return site.releases.flatMap(({ name: client, programs = [] }) => {
    const texts = programs.flatMap(({ environment, files, entrypoint, command }) =>
      textsOf({ environment, files, command: [...entrypoint, ...command] }),
    );
    const host = names.find(
      (name) =>
        !programs.some((container) => container.name === name) &&
        texts.some((text) => namesHost(text, name)),
    );
    if (host === undefined) return [];
    member.warn(
      `admits the release ${client}, which names it; write ${member.name}.${release} for ${host} there`,
    );
    return { client, server: release };
  });
}
