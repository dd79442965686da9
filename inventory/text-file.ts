/** The one way in which Croft reads a text file of the user's. */
import { readFileSync, statSync } from "node:fs";
import { UsageError } from "./usage-error";

/** The manifests of a large operator fit, and a file of this size is parsed in seconds. */
export const maxMebibytes = 2;
export const maxBytes = maxMebibytes * 2 ** 20;

/** A file exists, but is no text that Croft reads. */
export class TextFileError extends UsageError {
  /** @param reason what follows the file's name */
  constructor(
    file: string,
    readonly reason: string,
  ) {
    super(`${file} ${reason}`);
  }
}

/** It keeps a byte order mark, so that an edited file has it too. */
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * No other encoding is converted, since a wrong guess would silently change a password.
 * @param shown its name in a message
 * @throws TextFileError, or the system's error if it cannot be read
 */
export function readText(path: string, shown = path): string {
  const found = statSync(path);
  // Reading from one may never end.
  if (!found.isFile() && !found.isDirectory())
    throw new TextFileError(shown, "is a pipe or a device; name a regular file");
  if (found.size > maxBytes)
    throw new TextFileError(
      shown,
      `is larger than ${maxMebibytes} MiB; check its path, or split it`,
    );
  const text = decoded(readFileSync(path));
  // The zeros in UTF-16 are valid UTF-8.
  if (text === undefined || text.includes("\0"))
    throw new TextFileError(
      shown,
      "is not text in UTF-8; save it in that encoding, and not as UTF-16 or Windows-1252",
    );
  return text;
}

function decoded(bytes: Buffer): string | undefined {
  try {
    return decoder.decode(bytes);
  } catch {
    return undefined;
  }
}
