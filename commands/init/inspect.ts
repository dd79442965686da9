import { lookup } from "node:dns/promises";
import { userInfo } from "node:os";
import { isLoopback, isPublic, parseAddress } from "../../inventory/network";
import type { HostAccess } from "../../provider/access";
import { parseRecord } from "../../provider/ownership/record";
import { sshConfigOf } from "../../provider/ssh/config";
import { CredentialsError, UnreachableError } from "../../provider/ssh/errors";
import type { Pool } from "../../provider/ssh/pool";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";
import { ownershipOf } from "../stack-state";
import type { Machine } from "./arguments";
import type { NewHost } from "./files";
import { confirmedHostKey } from "./host-key";
import { type Facts, nameOf, parseFacts, unfitness } from "./plan";
import { machineScript } from "./script";
import { SystemSsh } from "./system-ssh";

/** A machine that the user's `ssh` has logged in to. */
export interface Inspected {
  readonly given: Machine;
  readonly host: NewHost;
  readonly access: HostAccess;
  readonly facts: Facts;
  /** Whether Croft's own SSH client can log in. */
  readonly acceptsKey: boolean;
  readonly ssh: SystemSsh;
}

/**
 * Another machine of the site, which may be the jump host, and whose name and host key are taken.
 */
type Known = Pick<Inspected, "access"> & { readonly given: Pick<Machine, "address"> };

/** Reads a machine, and changes nothing. The caller closes its `ssh`. @throws Error */
export async function inspect(
  given: Machine,
  earlier: readonly Known[],
  pool: Pool,
  context: CommandContext,
): Promise<Inspected> {
  const { address: destination } = given;
  const config = await sshConfigOf(destination, given.user ? ["-l", given.user] : [], context.env);
  const { hostname: address, port, proxy } = config;
  // The default user of HOST=ADDRESS is root, as in the inventory.
  const user =
    given.user ?? (given.name && config.user === userInfo().username ? "root" : config.user);
  const jump = earlier.find((machine) =>
    [machine.given.address, machine.access.host].includes(proxy?.replace(/^.*@|:\d+$/g, "") ?? ""),
  )?.access;
  const route = {
    host: given.name || destination,
    address,
    port,
    user,
    hostKey: "",
    ...(jump && { jump }),
  };
  const keys = new Map(earlier.map(({ access }) => [access.host, access.hostKey]));
  const hostKey = await confirmedHostKey(route, config, keys, pool, context).catch(
    (error: Error) => {
      if (proxy === undefined || error instanceof UsageError) throw error;
      throw new UsageError(
        `${error.message}\nssh reaches ${destination} through ${proxy}. Croft can only use a jump host that is part of the site ` +
          "and has your key already; name it before this machine",
      );
    },
  );
  return inspectAt(given, { ...route, hostKey }, [...keys.keys()], pool, context);
}

/** The same for a machine whose host key is known. @param taken the names of the other machines */
export async function inspectAt(
  given: Machine,
  route: HostAccess,
  taken: readonly string[],
  pool: Pool,
  context: CommandContext,
): Promise<Inspected> {
  const { address: destination } = given;
  const { address, port, user, hostKey, jump } = route;
  const config = await sshConfigOf(destination, ["-l", user], context.env);
  const ssh = new SystemSsh(destination, route, config, context);
  try {
    const facts = parseFacts(await ssh.read("the login", machineScript("inspect")));
    const fault = unfitness(given, facts);
    if (fault !== undefined) throw new UsageError(`${destination} ${fault}`);
    const name = nameOf(given, facts, taken);
    const access = { ...route, host: name };
    const host = {
      ...{ ...given, name, user, hostKey, architecture: facts.architecture },
      ...(await addressesOf(address, facts)),
      ...(port !== 22 && { port }),
      ...(jump && { jump: jump.host }),
    };
    return { given, host, access, facts, ssh, acceptsKey: await canLogIn(access, pool) };
  } catch (error) {
    ssh.close();
    throw error;
  }
}

/** Before the machines are prepared. @throws UsageError if one belongs to another stack */
export function refuseForeign(
  stack: string,
  machines: readonly Inspected[],
  context: CommandContext,
): Promise<void> {
  return ownershipOf(stack, context).refuseForeign(
    machines.map(({ access, facts }) => ({
      access,
      record: parseRecord(facts.record ?? "", facts.setUp !== undefined),
    })),
  );
}

/** DNS records need an IP address, and one that the other hosts reach too. */
async function addressesOf(
  hostname: string,
  facts: Facts,
): Promise<Pick<NewHost, "address" | "ssh">> {
  if (parseAddress(hostname) && !isLoopback(hostname)) return { address: hostname };
  const resolved = await lookup(hostname, 4).then(
    ({ address }) => address,
    () => hostname,
  );
  return { address: isPublic(resolved) ? resolved : facts.address || resolved, ssh: hostname };
}

/** Whether Croft's own SSH client can. @throws UnreachableError for another reason than its keys */
export async function canLogIn(access: HostAccess, pool: Pool): Promise<boolean> {
  try {
    await pool.connect(access, false);
    return true;
  } catch (error) {
    const isRefused =
      error instanceof UnreachableError && error.message.includes("none of our keys");
    if (isRefused || error instanceof CredentialsError) return false;
    throw error;
  }
}
