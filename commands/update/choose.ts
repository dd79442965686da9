import {
  hasVersion,
  isOlder,
  isPostgres,
  needsDump,
  spansMajors,
  upgradeWarning,
} from "../../artifacts/newer";
import type { Published } from "../../artifacts/published";
import { command } from "../../inventory/suggest";
import { describeOffers, type ReleasePart } from "../release-versions";
import type { Locking } from "./lock-choice";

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

/** The version that an image or chart gets. @throws Error if its registry cannot be asked */
export async function choose(
  part: ReleasePart,
  wish: Wish,
  { sources, architectures }: Pick<Locking, "sources" | "architectures">,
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
    if (wish.major && !isPostgres(part))
      return { part, version: part.current, notes: warningsFor(part, part.current) };
    const risk = isPostgres(part) ? "need a dump and restore" : "be a major upgrade";
    const how = again(isPostgres(part) ? `--to ${part.current}` : "--major");
    return { part, notes: [`${part.current} has a new image, which may ${risk}: ${how}`] };
  }

  const offers = await published.offers(part);
  if (spansMajors(part)) {
    if (offers.length === 0 && !(await isMoved())) return { part, notes: [] };
    const risk = `a tag as short as ${part.current} can skip versions that its data need`;
    return { part, notes: [`${risk}; choose a full version: ${again("--to VERSION")}`] };
  }
  // Many applications cannot skip a major version.
  const nextMajor = wish.major ? offers.find(({ caveat }) => caveat === "major") : undefined;
  // Some repositories have old images under high numbers: linuxserver's qBittorrent 4.3.9 is also
  // 14.3.9.
  const staleSince =
    nextMajor && part.kind === "image"
      ? await published.staleSince(sources, part.image, nextMajor.version, architectures)
      : undefined;
  const taken =
    (staleSince ? undefined : nextMajor) ?? offers.findLast(({ caveat }) => caveat === undefined);
  const version = taken?.version ?? ((await isMoved()) ? part.current : undefined);
  const left = offers.slice(taken === undefined ? 0 : offers.indexOf(taken) + 1);
  const notes = left
    .filter((offer) => offer === left.find(({ caveat }) => caveat === offer.caveat))
    .map((offer) => {
      if (offer === nextMajor && staleSince)
        return `${offer.version} was built on ${staleSince.toISOString().slice(0, 10)}, so it may be older than ${part.current}; to take it anyway: ${again(`--to ${offer.version}`)}`;
      const how = again(offer.caveat === "major" ? "--major" : `--to ${offer.version}`);
      return `${describeOffers([offer])[0]}: ${how}`;
    });
  if (version !== undefined) notes.unshift(...warningsFor(part, version));
  if (await published.isIncomparable(part))
    notes.push(
      `cannot compare ${part.current}, since no other version has a tag of its shape; choose one: ${again("--to VERSION")}`,
    );
  return { part, ...(version !== undefined && { version }), notes };
}

function warningsFor(part: ReleasePart, version: string): string[] {
  // `planLayout` says what happens to the data.
  if (needsDump(part, version)) return [];
  if (isOlder(version, part.current))
    return [
      `warning: this is a downgrade, and ${version} may not read what ${part.current} has written`,
    ];
  const warning = upgradeWarning(part, version);
  return warning === undefined ? [] : [`warning: ${warning}`];
}
