import { createHash } from "node:crypto";

/** The non-empty lines of a command's output. */
export function rows(text = ""): string[] {
  return text.split("\n").filter((row) => row !== "");
}

/** Splits "WORD REST" at the first blank. */
export function wordAndRest(row: string): readonly [string, string] {
  const at = row.indexOf(" ");
  return [row.slice(0, at), row.slice(at + 1)];
}

/** Words separated by any whitespace. */
export function words(text = ""): string[] {
  return text.split(/\s+/).filter((word) => word !== "");
}

/** An address as written before a port and in a URL: IPv6 in brackets, names and IPv4 unchanged. */
export function bracketed(address: string): string {
  return address.includes(":") ? `[${address}]` : address;
}

/** SHA-256 of a text in UTF-8, as 64 hex digits: what `sha256sum` prints on a host. */
export function sha256(text: string): string {
  return createHash("sha256").update(text, "utf8").digest("hex");
}
