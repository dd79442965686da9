import { posix } from "node:path";

interface Rule {
  /** Without its "!". */
  readonly pattern: string;
  /** Matches a path that the pattern names, or that lies below one. */
  readonly matcher: RegExp;
  readonly isException: boolean;
}

/**
 * The rules of a .dockerignore. Unlike those of Git, all patterns begin at the root, and an
 * exception may bring back a file of an excluded folder.
 * @see docs.docker.com, "Build context", section ".dockerignore files"
 */
export class Dockerignore {
  private readonly rules: readonly Rule[];

  /** @throws SyntaxError with the pattern that is not valid */
  constructor(text: string) {
    this.rules = text
      .split("\n")
      .filter((line) => !/^\uFEFF?#/.test(line) && !/^\s*!?\s*$/.test(line))
      .map((line) => {
        const isException = line.trim().startsWith("!");
        const written = line.trim().replace(/^!\s*/, "");
        const pattern = posix.normalize(written).replace(/^\/|\/$/g, "");
        return { pattern, matcher: matcherOf(pattern), isException };
      });
  }

  /** @param path relative to the context */
  excludes(path: string): boolean {
    return this.rules.findLast(({ matcher }) => matcher.test(path))?.isException === false;
  }

  /** Whether an exception could match something in this excluded folder. */
  mayIncludeBelow(folder: string): boolean {
    const last = this.rules.findLastIndex(({ matcher }) => matcher.test(folder));
    return this.rules.slice(last + 1).some(({ pattern, isException }) => {
      const [literal = ""] = pattern.split(/[*?[\\]/);
      const isDeeper = pattern.includes("**") || depthOf(pattern) > depthOf(folder);
      const fits = literal.startsWith(`${folder}/`) || `${folder}/`.startsWith(literal);
      return isException && isDeeper && fits;
    });
  }
}

const depthOf = (path: string) => path.split("/").length;

const literally = (character: string) => character.replace(/[$()*+.?[\\\]^{|}]/, "\\$&");

function matcherOf(pattern: string): RegExp {
  const source = pattern.replace(/\*\*\/?|\\.|\[[^\]]*\]?|[^]/g, (token, at: number) => {
    if (token.startsWith("**")) return at + token.length === pattern.length ? ".*" : "(.*/)?";
    if (token.startsWith("[")) return token;
    return { "*": "[^/]*", "?": "[^/]" }[token] ?? literally(token.at(-1)!);
  });
  try {
    return new RegExp(`^${source}(/|$)`, "s");
  } catch {
    throw new SyntaxError(pattern);
  }
}
