import type { Host } from "../../inventory/site";
import { accessOf, type HostAccess } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import { publicKeysFor } from "../../provider/ssh/credentials";
import { fingerprint, parseHostKey } from "../../provider/ssh/host-key";
import { rows } from "../../provider/text";
import { canLogIn, inspectAt, type Inspected } from "../init/inspect";
import { prepare } from "../init/prepare";
import { type CommandContext, isYes } from "../run";
import { withSession } from "../site";
import { whoAnswers } from "../trust/handshake";

const script = shellScripts(__dirname, "keys.sh");

const theftAdvice =
  "If it was stolen, the thief has root. Then take its keys out of ~/.ssh and the SSH agent here, and recover again in a new folder " +
  "before the next `up`: that installs a new key, and offers to remove the former ones that it finds.";

const depthOf = ({ jump }: Host): number => (jump ? 1 + depthOf(jump) : 0);

/**
 * Gives this workstation's key to the hosts that show their pinned host keys.
 * @returns what is wrong with each of the others; undefined if the user does not agree
 */
export async function logIn(
  hosts: readonly Host[],
  yes: boolean,
  context: CommandContext,
): Promise<Map<Host, string> | undefined> {
  const lost = new Map<Host, string>();
  // A jump host needs the key before those behind it can be reached.
  for (const depth of [...new Set(hosts.map(depthOf))].sort()) {
    const inspected: Inspected[] = [];
    const isPrepared = await withSession(context.env, async (_, pool) => {
      for (const host of hosts.filter((host) => depthOf(host) === depth)) {
        const access = accessOf(host);
        const { address } = access;
        context.say(`Logging in to ${host.name} (${address}).`);
        const who = await whoAnswers(access, pool);
        if (who === "nobody") lost.set(host, `does not answer at ${address}`);
        else if (who === "another")
          lost.set(host, `was reinstalled, or another machine has ${address}`);
        else if (!(await canLogIn(access, pool)))
          inspected.push(
            await inspectAt(
              { name: host.name, address, roles: [], disks: [] },
              access,
              [],
              pool,
              context,
            ),
          );
      }
      return prepare(inspected, yes, pool, context);
    }).finally(() => inspected.forEach(({ ssh }) => ssh.close()));
    if (!isPrepared) return undefined;
  }
  return lost;
}

/**
 * The lost workstation's keys in an authorized_keys: those that only it had, and those that this
 * workstation has too.
 * @param former undefined if they are unknown, and so recognised by the comment that `init` writes
 */
export function formerKeysIn(
  authorized: string,
  former: readonly string[] | undefined,
  present: readonly string[],
) {
  const candidates =
    former ?? rows(authorized).flatMap((line) => /^(\S+ \S+) croft$/.exec(line)?.[1] ?? []);
  const valid = candidates.filter((key) => authorized.includes(key));
  return {
    lost: valid.filter((key) => !present.includes(key)),
    reused: former ? valid.filter((key) => present.includes(key)) : [],
  };
}

/**
 * Reads the keys of all hosts first, which proves that the new key and sudo work on each.
 * @throws UnreachableError
 */
export function offerToRemoveKeys(
  hosts: readonly HostAccess[],
  former: readonly string[] | undefined,
  { env, ask, say }: CommandContext,
): Promise<void> {
  return withSession(env, async (session) => {
    const present = await publicKeysFor(hosts, env);
    const read = hosts.map(async (access) => {
      const { stdout } = await session.probe(access, {
        text: script("print_keys"),
        vars: { user: access.user },
      });
      return { access, ...formerKeysIn(stdout, former, present) };
    });
    const found = await Promise.all(read);
    const linesOf = (kind: "lost" | "reused") =>
      found
        .flatMap(({ access, [kind]: keys }) =>
          keys.map(
            (key) => `\n  ${access.user}@${access.host}: ${fingerprint(parseHostKey(key).blob)}`,
          ),
        )
        .join("");
    if (former === undefined)
      say(
        `\nwarning: the backup does not record the former workstation's SSH keys, so some may still be valid. ${theftAdvice}`,
      );
    if (linesOf("reused") !== "")
      say(
        `\nwarning: these SSH keys of the former workstation are still valid, since this one has them too:${linesOf("reused")}\n${theftAdvice}`,
      );
    if (linesOf("lost") === "") return;
    say(
      `\nThis workstation's key works on every host that answers. These keys of the former workstation still do too:${linesOf("lost")}`,
    );
    if (!isYes((await ask?.("Remove them? [yes, no] ")) ?? ""))
      return say("They stay in ~/.ssh/authorized_keys there, and whoever has them has root.");
    for (const { access, lost } of found.filter(({ lost }) => lost.length > 0))
      await session.run(access, {
        text: script("remove_keys"),
        vars: { user: access.user, keys: lost.join("\n") },
      });
    say("They are removed.");
  });
}
