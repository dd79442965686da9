import { hasVersion, isOlder, isPostgres, needsDump } from "../../artifacts/newer";
import type { Published } from "../../artifacts/published";
import type { ArtifactSources } from "../../artifacts/resolve";
import { command } from "../../inventory/suggest";
import { describeOffers, type ReleasePart } from "../release-versions";

export interface Wish {
  readonly stack: string;
  /** Whether the next major version is allowed. */
  readonly major: boolean;
  /** @default absent: the newest that is allowed */
  readonly to?: string;
}

export interface Choice {
  readonly part: ReleasePart;
  /** The current one again, for a tag that has moved. @default absent: it stays as it is */
  readonly version?: string;
  /** What was left out and how to get it, or what to beware of. */
  readonly notes: readonly string[];
}

const dumpGuide = "docs/finding-updates.md#postgresql";

/** The version that an image or chart gets. @throws Error if its registry cannot be asked */
export async function choose(
  part: ReleasePart,
  wish: Wish,
  sources: ArtifactSources,
  published: Published,
): Promise<Choice> {
  const isMoved = async () =>
    part.kind === "image" && (await published.movedDigest(sources, part.image)) !== undefined;
  const again = (options: string) =>
    `\`${command("update", `${part.name} --stack ${wish.stack} ${options}`)}\``;

  if (wish.to !== undefined) {
    if (wish.to === part.current && !(await isMoved())) return { part, notes: [] };
    return { part, version: wish.to, notes: warningsFor(part, wish.to) };
  }
  if (!hasVersion(part.current)) {
    if (!(await isMoved())) return { part, notes: [] };
    if (wish.major && !isPostgres(part)) return { part, version: part.current, notes: [] };
    const risk = isPostgres(part) ? "need a dump and restore" : "be a major upgrade";
    const how = again(isPostgres(part) ? `--to ${part.current}` : "--major");
    return { part, notes: [`${part.current} has a new image, which may ${risk}: ${how}`] };
  }

  const offers = await published.offers(part);
  // Many applications cannot skip a major version.
  const nextMajor = wish.major ? offers.find(({ caveat }) => caveat === "major") : undefined;
  const taken = nextMajor ?? offers.findLast(({ caveat }) => caveat === undefined);
  const version = taken?.version ?? ((await isMoved()) ? part.current : undefined);
  const left = offers.slice(taken === undefined ? 0 : offers.indexOf(taken) + 1);
  const notes = left
    .filter((offer) => offer === left.find(({ caveat }) => caveat === offer.caveat))
    .map((offer) => {
      const how =
        offer.caveat === "dump-and-restore"
          ? `see ${dumpGuide}`
          : again(offer.caveat === "major" ? "--major" : `--to ${offer.version}`);
      return `${describeOffers([offer])[0]}: ${how}`;
    });
  return { part, ...(version !== undefined && { version }), notes };
}

function warningsFor(part: ReleasePart, version: string): string[] {
  if (needsDump(part, version))
    return [
      `warning: another major version of PostgreSQL cannot open the present data; before \`pulumi up\`, see ${dumpGuide}`,
    ];
  return isOlder(version, part.current)
    ? [`warning: this is a downgrade, and ${version} may not read what ${part.current} has written`]
    : [];
}
