/** Decides which published versions are upgrades of a given one. Pure. */
import { upgradeRuleOf } from "./upgrade-rules";
import { clusterImagesOf } from "./versions";

/** Something that a site runs in one version. */
export interface Versioned {
  readonly kind: "image" | "chart" | "kubernetes" | "containerd" | "ceph";
  /** An image's repository, a chart's URL, or where the versions of the others are listed. */
  readonly source: string;
  /** As the inventory has it. */
  readonly current: string;
}

/** Why a version is not a routine upgrade. */
export type Caveat = "major" | "dump-and-restore" | "other-variant" | "newer-croft";

export interface Offer {
  readonly version: string;
  /** @default absent: none */
  readonly caveat?: Caveat;
}

/** "v11.3-php8.4-r2" has the release 11.3, and the variant "v#.#-php8.4-r#". */
interface Tag {
  readonly text: string;
  readonly release: readonly number[];
  /** All numbers from the release on, for sorting. */
  readonly numbers: readonly number[];
  /** The text without the numbers of the release and of a build counter. */
  readonly variant: string;
  /** The text without any numbers from the release on. */
  readonly shape: string;
}

/** A number that is joined to another word is not the application's, as in "alpine3.22". */
const tagPattern =
  /^((?:[a-z][a-z0-9]*-|[a-z]+[._])*?(?:v|pg)?)(\d+(?:\.\d+)*)((?:[-_]|\.[a-z]|ubu\d{4}).*)?$/i;
const buildCounter = /(^-|-(?:r|ls|rc|alpha|beta)\.?)\d+(?=(?:-ls\d+)?$)/g;
/** A commit's hash has no order. A date or a Unix time in its place has one. */
const commitHash = /(?<=[-_.]g?)(?!(?:20\d{6,}|1\d{9})\b)[\da-f]{7,}(?=$|[-_.])/g;
/**
 * linuxserver's "5.2.0_v2.0.12-ls455" has the version of a library, of which only the major one is
 * a choice.
 */
const libraryVersion = /^(_v\d+)[\d.]+(?=-ls)/;

const numbersIn = (text: string) => (text.match(/\d+/g) ?? []).map(Number);
const withoutNumbers = (text: string) => text.replace(/\d+/g, "#");

function parseTag(text: string): Tag | undefined {
  // What follows "+" in a chart's version is build metadata, which Semantic Versioning does not
  // compare.
  const [, prefix, release, rest = ""] = tagPattern.exec(text.split("+")[0]!) ?? [];
  if (release === undefined) return undefined;
  const suffix = rest.replace(commitHash, "*");
  const stem = prefix + withoutNumbers(release);
  return {
    text,
    release: numbersIn(release),
    numbers: numbersIn(release + suffix),
    variant: stem + suffix.replace(buildCounter, "$1#").replace(libraryVersion, "$1"),
    shape: stem + withoutNumbers(suffix),
  };
}

/** False for tags like "latest", which may move to any version. */
export function hasVersion(tag: string): boolean {
  return parseTag(tag) !== undefined;
}

function compare(left: readonly number[], right: readonly number[]): number {
  const at = left.findIndex((number, index) => number !== (right[index] ?? number));
  return at === -1 ? 0 : left[at]! - right[at]!;
}

/** Whether both have versions, and the first has the lower one. */
export function isOlder(version: string, than: string): boolean {
  const [tag, other] = [parseTag(version), parseTag(than)];
  return tag !== undefined && other !== undefined && compare(tag.release, other.release) < 0;
}

/**
 * Whether other versions are published, but none in the shape of this tag, so that an upgrade would
 * go unnoticed.
 */
export function isIncomparable(tag: string, published: readonly string[]): boolean {
  const current = parseTag(tag);
  if (current === undefined) return false;
  const others = published
    .flatMap((text) => parseTag(text) ?? [])
    .filter(({ release }) => compare(release, current.release) !== 0);
  return others.length > 0 && others.every(({ shape }) => shape !== current.shape);
}

/**
 * Whether a tag has too few numbers to stay within a major version: `mongo:8` has been 8.0 and 8.3.
 */
export function spansMajors(subject: Versioned): boolean {
  const length = parseTag(subject.current)?.release.length ?? Infinity;
  return length < (upgradeRuleOf(subject)?.majorLength ?? 1);
}

/**
 * What the application requires if that version is, or may be, another major one. Undefined if
 * nothing is known.
 */
export function upgradeWarning(subject: Versioned, version: string): string | undefined {
  const rule = upgradeRuleOf(subject);
  if (rule === undefined) return undefined;
  const [from, to] = [subject.current, version].map((tag) =>
    parseTag(tag)?.release.slice(0, rule.majorLength),
  );
  return from?.length === rule.majorLength && from.join() === to?.join() ? undefined : rule.warning;
}

/**
 * Images of PostgreSQL. The tags of its extensions have their own version, and PostgreSQL's after
 * "pg".
 */
const postgres = /\/(postgres|postgresql|postgis)$/;
const postgresExtension = /\/(pgvector|pgvecto-rs|vchord-postgres|timescaledb|timescaledb-ha)$/;

export function isPostgres({ kind, source }: Versioned): boolean {
  return kind === "image" && (postgres.test(source) || postgresExtension.test(source));
}

/**
 * The major version of PostgreSQL in an image; undefined for another image, and for a tag like
 * `latest`.
 */
export function postgresMajor(repository: string, tag: string): number | undefined {
  // Before 10, a major version had two numbers.
  const pattern = postgres.test(repository)
    ? /^(?!alpine)\D*?(\d\.\d+|\d+)/
    : postgresExtension.test(repository) && /pg(\d+)/;
  return Number(pattern && pattern.exec(tag)?.[1]) || undefined;
}

/** Whether PostgreSQL cannot open the present data files in that version. */
export function needsDump(subject: Versioned, version: string): boolean {
  const { source, current } = subject;
  return isPostgres(subject) && postgresMajor(source, current) !== postgresMajor(source, version);
}

/**
 * The upgrades among the published versions: the newest patch release, the newest of the same major
 * version, of the next one and of all, each once. Another variant is offered only where it is
 * ahead, since the present one may no longer be built.
 */
export function offersFor(subject: Versioned, published: readonly string[]): Offer[] {
  const current = parseTag(subject.current);
  if (current === undefined) return [];
  const digits = ({ release }: Tag) => String(release[0]).length;
  const newer = published
    .flatMap((text) => parseTag(text) ?? [])
    .filter((tag) => tag.shape === current.shape && compare(tag.numbers, current.numbers) > 0)
    // Some repositories have dates beside versions: 2021.12.16 does not follow 4.0.14.
    .filter((tag) => digits(tag) - digits(current) <= 1)
    // Ceph's x.0 are development versions, and its x.1 release candidates.
    .filter(({ release }) => subject.kind !== "ceph" || release[1] === 2)
    .sort(
      (left, right) => compare(left.numbers, right.numbers) || (left.text < right.text ? -1 : 1),
    );

  const rule = upgradeRuleOf(subject);
  // Kubernetes is upgraded by minor versions, and below 1.0 each of them may be incompatible.
  const majorLength =
    rule?.majorLength ?? (subject.kind === "kubernetes" || current.release[0] === 0 ? 2 : 1);
  const shares = (length: number, other: Tag) => (tag: Tag) =>
    compare(tag.release.slice(0, length), other.release) === 0;
  const isSameMajor = shares(majorLength, current);
  const same = newer.filter(({ variant }) => variant === current.variant);
  const isSkippable = ({ release }: Tag) => rule?.skippable?.test(release.slice(0, 2).join("."));
  const nextMajor = same.find((tag) => !isSameMajor(tag) && !isSkippable(tag));
  const chosen = [
    same.findLast(shares(Math.max(2, majorLength), current)),
    same.findLast(isSameMajor),
    nextMajor && same.findLast(shares(majorLength, nextMajor)),
    same.at(-1),
    [newer.findLast(isSameMajor), newer.at(-1)].find((tag) => tag && !same.includes(tag)),
  ];

  const caveatOf = (tag: Tag): Caveat | undefined => {
    if (subject.kind === "kubernetes") return clusterImagesOf(tag.text) ? undefined : "newer-croft";
    if (needsDump(subject, tag.text)) return "dump-and-restore";
    if (tag.variant !== current.variant) return "other-variant";
    if (isSameMajor(tag)) return undefined;
    return subject.kind === "containerd" ? "newer-croft" : "major";
  };
  return newer
    .filter((tag) => chosen.includes(tag))
    .map((tag) => {
      const caveat = caveatOf(tag);
      return { version: tag.text, ...(caveat && { caveat }) };
    });
}
