import { spawnSync } from "node:child_process";
import type { HostAccess } from "../../provider/access";
import type { SshConfig } from "../../provider/ssh/config";
import type { Pool } from "../../provider/ssh/pool";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";
import { fetchHostKey } from "../trust/handshake";
import { accept } from "../trust/trust";

/**
 * The key that a server shows, if known_hosts has it or the user confirms it.
 * @param others the keys of the other machines, by name
 * @throws Error
 */
export async function confirmedHostKey(
  access: HostAccess,
  { knownAs, knownHostsFiles }: SshConfig,
  others: ReadonlyMap<string, string>,
  pool: Pool,
  context: CommandContext,
): Promise<string> {
  const { host: name, address, port, user } = access;
  const key = await fetchHostKey(access, pool);
  const known = knownHostsFiles
    .flatMap((file) =>
      String(
        spawnSync("ssh-keygen", ["-F", knownAs, "-f", file], { env: context.env }).stdout,
      ).split("\n"),
    )
    .filter((line) => line.includes(" ssh-ed25519 "));
  const matching = known.filter((line) => line.includes(key));
  // Such a line marks a revoked key, or that of a CA.
  const isKnown = matching.length > 0 && !matching.some((line) => line.startsWith("@"));
  if (isKnown && ![...others.values()].includes(key)) return key;
  if (!isKnown && context.ask === undefined)
    throw new UsageError(
      `${name}: known_hosts does not have its ed25519 host key; run this in a terminal, or log in with ssh first`,
    );
  if (!isKnown && known.length > 0)
    context.say(
      `warning: known_hosts has another key for ${knownAs}. Either it was reinstalled, or this is another machine.`,
    );
  const subject = { name, address, port, user, offline: false };
  if (
    await accept(subject, key, others, { stack: "", replace: [], fingerprints: new Map() }, context)
  )
    return key;
  throw new UsageError(`${name}: its host key is not trusted`);
}
