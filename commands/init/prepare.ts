import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { quote } from "../../provider/shell-file";
import { ownKeyPath } from "../../provider/ssh/credentials";
import { CredentialsError } from "../../provider/ssh/errors";
import { type Identity, publicKeyOf } from "../../provider/ssh/identity";
import type { Pool } from "../../provider/ssh/pool";
import { agreed, type CommandContext } from "../run";
import type { Inspected } from "./inspect";
import { planChanges } from "./plan";
import { machineScript } from "./script";

const rootShells = { already: "sh", free: "sudo sh", sudo: "sudo sh", su: "su - root -s /bin/sh" };

/**
 * Lists what the machines lack, asks, and makes these changes. @returns false if the user does not
 * agree @throws Error
 */
export async function prepare(
  machines: readonly Inspected[],
  yes: boolean,
  pool: Pool,
  context: CommandContext,
): Promise<boolean> {
  const { say, env } = context;
  const all = await Promise.all(
    machines.map(async (machine) => ({
      ...machine,
      identity: await preferredIdentity(machine, pool, env),
      changes: planChanges(machine.host, machine.facts),
    })),
  );
  const unprepared = all.filter(({ acceptsKey, changes }) => !acceptsKey || changes.length > 0);
  if (unprepared.length === 0) return true;
  const ownKey = ownKeyPath(env);
  say("");
  if (unprepared.some(({ identity }) => identity === undefined))
    say(
      `On this workstation:\n  - create the SSH key ${ownKey}, without a passphrase\n` +
        "    (Croft cannot use a FIDO key. To use a key with a passphrase instead, answer no and run ssh-add.)",
    );
  for (const { host, acceptsKey, identity, changes } of unprepared) {
    const key = acceptsKey
      ? []
      : [`let the key ${identity?.name ?? ownKey} log in as ${host.user}`];
    say(
      [
        `On ${host.name} (${host.address}):`,
        ...key,
        ...changes.map((change) => change.description),
      ].join("\n  - "),
    );
  }
  if (!yes && !(await agreed(context, "make these changes"))) return false;

  // A jump host comes before the machines behind it, and may reboot.
  const order = [
    ...unprepared.filter(({ host }) => host.jump).reverse(),
    ...unprepared.filter(({ host }) => !host.jump),
  ];
  for (const { host, facts, acceptsKey, identity, changes, ssh } of order) {
    const whose = facts.root === "su" ? "root" : facts.root === "sudo" && host.user;
    say(
      `Preparing ${host.name}.${whose ? ` ${facts.root} asks for the password of ${whose} there.` : ""}`,
    );
    if (!acceptsKey) {
      const key = identity ? publicKeyOf(identity) : createKey(ownKey, env);
      await ssh.read(
        "installing the key",
        `set -e; key=${quote(key)}\n${machineScript("authorize_key")}`,
      );
    }
    if (changes.length === 0) continue;
    const steps = machineScript(changes.map(({ step }) => step).join("\n"));
    await ssh.interact(
      "the preparation",
      rootShells[facts.root],
      `set -e; umask 022; user=${quote(host.user!)}\n${steps}`,
    );
  }
  return true;
}

/** The key that Croft offers first; undefined if it has none. */
async function preferredIdentity(
  { access }: Inspected,
  pool: Pool,
  env: NodeJS.ProcessEnv,
): Promise<Identity | undefined> {
  try {
    return (await pool.keyring.credentialsFor(access)).identities[0];
  } catch (error) {
    if (error instanceof CredentialsError && !env["CROFT_SSH_KEY"] && !existsSync(ownKeyPath(env)))
      return undefined;
    throw error;
  }
}

/** @returns the public key */
function createKey(path: string, env: NodeJS.ProcessEnv): string {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  if (!existsSync(path))
    execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-C", "croft", "-f", path], {
      env,
    });
  return readFileSync(`${path}.pub`, "utf8").split(" ", 2).join(" ");
}
