import { command, missingStack } from "../inventory/command";
import { didYouMean } from "../inventory/suggest";

/** What the command line asks for. */
export interface Order {
  readonly stack: string;
  /** Hosts by name. Empty if none is named, which means all. */
  readonly hosts: readonly string[];
  /** Hosts whose pinned key may be replaced by another. */
  readonly replace: readonly string[];
  /** Fingerprints that were read on the machines themselves, by host. */
  readonly fingerprints: ReadonlyMap<string, string>;
}

/** An invalid command line. */
export class UsageError extends Error {}

export const usage = `${command("trust", "--stack STACK [HOST...] [--replace HOST]... [--fingerprint HOST=SHA256:...]...")}

Fetches the public ed25519 host keys of the stack's hosts (those named, or all), shows their fingerprints, and writes
those that you confirm into the inventory. It logs in only to jump hosts on the way.

  --replace HOST                 allow a new key for it: the machine was reinstalled
  --fingerprint HOST=SHA256:...  trust exactly this key without asking; for scripts`;

/** No `--yes`: it would trust whoever answers. And a changed key, which looks like an attack, takes a word of its own. */
const options = ["--stack", "--replace", "--fingerprint"];

/** @param args words after the program's name; @throws UsageError */
export function parseOrder(args: readonly string[]): Order {
  const rest = [...args];
  const hosts: string[] = [];
  const replace: string[] = [];
  const fingerprints = new Map<string, string>();
  let stack: string | undefined;
  while (rest.length > 0) {
    const word = rest.shift() ?? "";
    if (!word.startsWith("-")) {
      hosts.push(word);
      continue;
    }
    const [option = "", joined] = word.split(/=(.*)/s);
    if (!options.includes(option)) {
      throw new UsageError(`${word} is unknown; ${didYouMean(option, options)}`);
    }
    const value = joined ?? rest.shift() ?? "";
    if (value === "" || value.startsWith("-")) throw new UsageError(`${option} needs a value`);
    if (option === "--stack") stack = value;
    else if (option === "--replace") replace.push(value);
    else {
      const [host, fingerprint] = fingerprintOf(value);
      fingerprints.set(host, fingerprint);
    }
  }
  if (stack === undefined) throw new UsageError(missingStack());
  // If any option names hosts, only those are meant.
  const named = [...new Set([...hosts, ...replace, ...fingerprints.keys()])];
  return { stack, hosts: named, replace, fingerprints };
}

function fingerprintOf(value: string): [host: string, fingerprint: string] {
  const [host = "", fingerprint = ""] = value.split(/=(.*)/s);
  if (host === "" || !/^SHA256:[A-Za-z0-9+/]{43}$/.test(fingerprint)) {
    throw new UsageError(
      `--fingerprint ${value} is invalid; write HOST=SHA256:... as \`ssh-keygen -l\` prints it`,
    );
  }
  return [host, fingerprint];
}
