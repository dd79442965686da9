import { createWriteStream } from "node:fs";
import { setDefaultAutoSelectFamilyAttemptTimeout } from "node:net";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";

/** Twice what a release of 150 MB takes at 1 MB/s. */
const downloadMilliseconds = 300_000;

/**
 * The hash published for `fileName`. The text is either a single hash or lines of "hash name", as
 * sha256sum writes them.
 */
export function parseChecksum(text: string, fileName: string): string | undefined {
  const hash = /^[0-9a-f]{64}$/i;
  const entries = text
    .split("\n")
    .map((line) => line.trim().split(/\s+/))
    .filter((line) => hash.test(line[0] ?? ""));
  const only = entries.length === 1 ? entries[0] : undefined;
  if (only !== undefined && only.length === 1) return only[0]?.toLowerCase();
  const named = entries.find((line) => line[1]?.replace(/^\*/, "").split("/").pop() === fileName);
  return named?.[0]?.toLowerCase();
}

/** An error's message with its cause, since `fetch` itself says only "fetch failed". */
export function withCause({ message, cause }: Error): string {
  // If several addresses were tried, the cause has a code and no message.
  const reason =
    cause instanceof Error ? cause.message || (cause as NodeJS.ErrnoException).code : undefined;
  return reason ? `${message}: ${reason}` : message;
}

/**
 * Queries upstream sites. It remembers which of them do not answer, so each costs its timeout only
 * once.
 */
export class Upstream {
  private readonly sites = new Map<string, Promise<string | undefined>>();

  /**
   * @param timeoutSeconds for a site's first answer. The default suits callers that have a fallback
   * and try a dozen sites.
   */
  constructor(private readonly timeoutSeconds = 3) {}

  /** Whether the URL's site answers at all, with whatever status. */
  async answers(url: string): Promise<boolean> {
    return (await this.failureOf(url)) === undefined;
  }

  /** @throws Error if the URL's site does not answer */
  async reach(url: string): Promise<void> {
    const failure = await this.failureOf(url);
    if (failure !== undefined)
      throw new Error(`${new URL(url).host} cannot be reached: ${failure}`);
  }

  /** Why the URL's site does not answer; undefined if it does. */
  failureOf(url: string): Promise<string | undefined> {
    const { origin } = new URL(url);
    const known = this.sites.get(origin);
    if (known !== undefined) return known;
    const signal = AbortSignal.timeout(this.timeoutSeconds * 1000);
    const asked = fetch(origin, { method: "HEAD", redirect: "manual", signal }).then(
      () => undefined,
      (error: Error) =>
        signal.aborted ? `no answer within ${this.timeoutSeconds} s` : withCause(error),
    );
    this.sites.set(origin, asked);
    return asked;
  }

  /**
   * The published SHA-256 of a file.
   * @throws Error when the checksum cannot be fetched or does not name the file
   */
  async checksum(checksumUrl: string, fileName: string): Promise<string> {
    const response = await fetch(checksumUrl, { signal: AbortSignal.timeout(30_000) });
    if (!response.ok) throw new Error(`fetching ${checksumUrl}: HTTP ${response.status}`);
    const hash = parseChecksum(await response.text(), fileName);
    if (hash === undefined) throw new Error(`${checksumUrl} has no hash for ${fileName}`);
    return hash;
  }

  /** Writes the URL's content to a file. @throws Error for any status but success */
  async download(url: string, file: string): Promise<void> {
    const response = await fetch(url, { signal: AbortSignal.timeout(downloadMilliseconds) });
    if (!response.ok || response.body === null)
      throw new Error(`fetching ${url}: HTTP ${response.status}`);
    await pipeline(Readable.fromWeb(response.body), createWriteStream(file));
  }
}

/** For commands that have no fallback, and therefore wait for a slow site. */
export function patientUpstream(): Upstream {
  // Node gives each address of a host 250 ms, which a distant or slow connection exceeds.
  setDefaultAutoSelectFamilyAttemptTimeout(2000);
  return new Upstream(15);
}
