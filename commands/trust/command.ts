import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command } from "../run";
import { trust, type TrustArgs } from "./trust";

const usage = `${command("trust", "[--stack STACK] [HOST...] [--replace HOST]... [--fingerprint HOST=SHA256:...]...")}

Fetches the public ed25519 SSH host keys of the named hosts, or of all hosts of the stack, shows their fingerprints, and
pins those that you confirm in the inventory. It logs in only to the jump hosts on the way.

  --replace HOST                 allow a different key for HOST, because the machine was reinstalled
  --fingerprint HOST=SHA256:...  trust exactly this key without asking; for scripts`;

/**
 * No `--yes`: it would trust whoever answers. A changed key, which looks like an attack, needs an
 * option of its own.
 */
const options = {
  replace: { type: "string", multiple: true },
  fingerprint: { type: "string", multiple: true },
} as const;

/** @throws UsageError */
export function parseTrust(line: readonly string[]): TrustArgs {
  const { stack, values, positionals: hosts } = parseStackLine(line, options);
  const { replace = [], fingerprint = [] } = values;
  const fingerprints = new Map(fingerprint.map(fingerprintOf));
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

export const trustCommand: Command<TrustArgs> = {
  usage,
  parse: parseTrust,
  work(args, context) {
    if (context.env["CROFT_OVERLAY"])
      context.say(
        "CROFT_OVERLAY is ignored: keys are fetched from the addresses in the inventory itself.",
      );
    return trust(args, context);
  },
};
