import { command, didYouMean, replaceCommand } from "../../inventory/suggest";
import { fingerprint, parseHostKey } from "../../provider/ssh/host-key";
import { Pool } from "../../provider/ssh/pool";
import { UsageError } from "../command-line";
import { editInventory } from "../edit-inventory";
import { type CommandContext, isYes } from "../run";
import { ownTextsOf } from "../stack-site";
import { fetchHostKey } from "./handshake";
import { accessTo, inWaves, type Subject, subjectsOf } from "./subjects";

/** The parsed command line. */
export interface TrustArgs {
  readonly stack: string;
  /** Hosts by name. Empty if none is named, which means all. */
  readonly hosts: readonly string[];
  /** Hosts whose pinned key may be replaced by another. */
  readonly replace: readonly string[];
  /** Fingerprints that were read on the machines themselves, by host. */
  readonly fingerprints: ReadonlyMap<string, string>;
}

/** How a person verifies a fingerprint. */
const onTheMachine = "`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the machine itself";

/**
 * Writes verified host keys into the inventory.
 * @returns whether every host asked for is trusted now, except those declared offline
 * @throws InventoryError, UsageError
 */
export async function trust(args: TrustArgs, context: CommandContext): Promise<boolean> {
  const { inventory, readIncluded } = ownTextsOf(args.stack, context);
  const subjects = subjectsOf(inventory, readIncluded);
  for (const host of args.hosts) {
    if (!subjects.has(host))
      throw new UsageError(`there is no host ${host}; ${didYouMean(host, [...subjects.keys()])}`);
  }
  const pool = new Pool(context.env);
  const keys = new Map<string, string>();
  for (const { name, pinned } of subjects.values()) if (pinned) keys.set(name, pinned);
  const names = args.hosts.length > 0 ? args.hosts : [...subjects.keys()];
  let complete = true;
  try {
    for (const wave of inWaves(subjects, names)) {
      const fetches = wave.map((subject) => fetchKey(subject, subjects, keys, pool));
      for (const [index, found] of (await Promise.all(fetches)).entries()) {
        const subject = wave[index]!;
        const { name } = subject;
        if ("offline" in found) {
          context.say(`${name}: declared offline, skipped`);
        } else if ("reason" in found) {
          context.say(`${name}: key not fetched: ${found.reason}`);
          complete = false;
        } else if (!(await accept(subject, found.key, keys, args, context))) {
          complete = false;
        } else if (found.key !== subject.pinned) {
          keys.set(name, found.key);
          const file = editInventory(
            args.stack,
            [[["hosts", name, "hostKey"], found.key]],
            context,
          );
          context.say(`${name}: written into ${file}`);
        }
      }
    }
  } finally {
    await pool.close();
  }
  return complete;
}

type Found = { readonly key: string } | { readonly reason: string } | { readonly offline: true };

async function fetchKey(
  subject: Subject,
  subjects: ReadonlyMap<string, Subject>,
  keys: ReadonlyMap<string, string>,
  pool: Pool,
): Promise<Found> {
  if (subject.offline) return { offline: true };
  const access = accessTo(subject, subjects, keys);
  if (typeof access === "string") {
    return { reason: `it is reached through ${access}, whose key is not trusted yet` };
  }
  try {
    return { key: await fetchHostKey(access, pool) };
  } catch (error) {
    return { reason: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * Whether to trust the key that a host has shown. Prints everything that a person needs to decide,
 * and the result.
 */
export async function accept(
  subject: Subject,
  key: string,
  keys: ReadonlyMap<string, string>,
  args: Omit<TrustArgs, "hosts">,
  { say, ask }: Pick<CommandContext, "say" | "ask">,
): Promise<boolean> {
  const { name, address, port, pinned } = subject;
  const seen = fingerprintOf(key);
  if (key === pinned) {
    say(`${name}: ${seen}, as pinned`);
    return true;
  }
  const refuse = (reason: string): false => {
    say(`${name}: refused: ${reason}`);
    return false;
  };
  if (pinned !== undefined && !args.replace.includes(name)) {
    return refuse(
      `its key has changed from ${fingerprintOf(pinned)} (pinned) to ${seen}.\n` +
        `  Either another machine answers at ${address}, or this one was reinstalled. To find out, compare with\n` +
        `  ${onTheMachine}. If that shows the new key, allow it:\n` +
        `  ${command("trust", `--stack ${args.stack} --replace ${name}`)}\n` +
        `  If it has lost its data, run ${replaceCommand(name)} instead, which restores them.`,
    );
  }
  const duplicate = [...keys].find(([other, known]) => other !== name && known === key)?.[0];
  if (duplicate !== undefined) {
    return refuse(
      `${seen} is also the key of ${duplicate}. If one is a clone of the other, create a new key on the clone\n` +
        "  (`rm /etc/ssh/ssh_host_*; ssh-keygen -A`); otherwise one of the two addresses is wrong",
    );
  }
  const before = pinned === undefined ? "" : `, in place of ${fingerprintOf(pinned)}`;
  say(`${name} (${address} port ${port}) shows ED25519 ${seen}${before}`);
  const given = args.fingerprints.get(name);
  if (given !== undefined) {
    return given === seen || refuse(`--fingerprint says ${given}`);
  }
  if (ask === undefined) {
    return refuse(
      `there is nobody to confirm it. Compare with ${onTheMachine}, then add\n` +
        `  --fingerprint ${name}=SHA256:..., as printed there`,
    );
  }
  const answer = (
    await ask(`  Compare with ${onTheMachine}.\n  Is it the same? [yes, no, or paste it] `)
  ).trim();
  if (isYes(answer) || answer === seen) return true;
  return refuse(answer.startsWith("SHA256:") ? "the fingerprints differ" : "not confirmed");
}

function fingerprintOf(key: string): string {
  return fingerprint(parseHostKey(key).blob);
}
