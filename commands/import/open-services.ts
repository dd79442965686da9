import { namesHost } from "./docker-names";
import { imageName, type Member } from "./members";
import { keepsHostNetwork, publishedBy } from "./ports";
import { routesOf } from "./routes";

/**
 * Images that ask for no password unless their variables, command or files match the second
 * pattern.
 */
const openUnless: readonly (readonly [image: RegExp, locked: RegExp])[] = [
  [
    /^(redis|valkey|keydb|dragonfly)(-stack.*|-server)?$/,
    /requirepass|aclfile|^(REDIS|VALKEY)_PASSWORD=./m,
  ],
  [/^mongo(db)?$/, /ROOT_PASSWORD\w*=.|--auth/],
  [/^meilisearch$/, /MASTER_KEY=.|--master-key/],
  [/^qdrant$/, /API_KEY=./],
  [/^(memcached|tika|gotenberg|ollama|solr)$|machine-learning$/, /--\S*auth/],
];

/** Settings that switch a password off. */
const unlocked =
  /^(POSTGRES_HOST_AUTH_METHOD=trust|\w*ALLOW_EMPTY\w*PASSWORD=(?!no|false|0).|xpack\.security\.enabled=false|(DISABLE_SECURITY_PLUGIN|plugins\.security\.disabled)=true)|^[^#\n]*allow_anonymous true/im;

export interface OpenArgs {
  readonly members: readonly Member[];
  /** The containers' texts by their places, with references in place of secrets. */
  readonly texts: (member: Member) => readonly (readonly [string, string])[];
}

/**
 * Notes each service that relied on Docker's network for protection, for a site whose pods are not
 * isolated.
 */
export function reportOpenServices({ members, texts }: OpenArgs): void {
  for (const member of members) {
    const { name, service, runBefore, note } = member;
    if (runBefore || keepsHostNetwork(service) || publishedBy(service).some((port) => !port.local))
      continue;
    const routes = routesOf(service);
    if (routes.some(({ guarded }) => guarded))
      note("every pod of the cluster can now reach it without the login of its old proxy");
    if (routes.length > 0) continue;
    const settings = [
      ...texts(member).map(([place, text]) => `${place}=${text}`),
      // A command with a password is not imported.
      ...(service.command ?? []),
    ].join("\n");
    const locked = openUnless.find(([image]) => image.test(imageName(service)))?.[1];
    const isUsed = members
      .filter((other) => other !== member)
      .flatMap(texts)
      .some((text) => namesHost(text, name));
    const hasNone = locked
      ? !locked.test(settings)
      : isUsed && !/\$\(secret:|pass(word|wd)|requirepass/i.test(settings);
    if (hasNone || unlocked.test(settings))
      note(
        "seems to have no password, and every pod of the cluster can now reach it (docs/guides/network-policies.md)",
      );
  }
}
