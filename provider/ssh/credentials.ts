import { existsSync } from "node:fs";
import { join } from "node:path";
import { OpenSSHAgent, type ParsedKey } from "ssh2";
import type { HostAccess } from "../access";
import { type SshConfig, sshConfigOf } from "./config";
import { CredentialsError } from "./errors";
import { type Identity, namedKey, publicKeyOf, readKey } from "./identity";

/** A password manager may have to be unlocked before it lists its keys. */
const AGENT_SECONDS = 45;

/** The key that `croft init` creates if the user has none that ssh2 can use. */
export const ownKeyPath = (env: NodeJS.ProcessEnv) =>
  join(env["HOME"] ?? "/", ".ssh", "croft_ed25519");

/** How to log in to one host. */
export interface Credentials {
  /** In the order in which they are offered. */
  readonly identities: readonly Identity[];
  /** What to do if the host accepts none of them; empty for CROFT_SSH_KEY. */
  readonly advice: string;
}

type KeySources = Pick<SshConfig, "identityFiles" | "identitiesOnly" | "agent">;

/**
 * The user's keys: CROFT_SSH_KEY alone, or else Croft's own key and those that `ssh` would offer.
 */
export class Keyring {
  private readonly hosts = new Map<string, Promise<Credentials>>();
  private readonly agents = new Map<string, Promise<Identity[] | Error>>();
  private named: ParsedKey | undefined;

  constructor(private readonly env: NodeJS.ProcessEnv) {}

  /** @throws CredentialsError if there is no key to offer */
  credentialsFor(access: HostAccess): Promise<Credentials> {
    const key = `${access.host} ${access.user}@${access.address}:${access.port}`;
    if (!this.hosts.has(key)) this.hosts.set(key, this.find(access));
    return this.hosts.get(key)!;
  }

  private async find(access: HostAccess): Promise<Credentials> {
    const path = this.env["CROFT_SSH_KEY"];
    if (path) return { identities: [await this.namedIdentity(path, access)], advice: "" };
    const sources = await this.sourcesOf(access);
    const { held, failures } = await this.inAgents(sources);
    const files = [ownKeyPath(this.env), ...sources.flatMap(({ identityFiles }) => identityFiles)];
    const found = [...new Set(files)].map((file) => ({ file, identity: identityOf(file, held) }));
    const unusable = found.filter(({ file, identity }) => !identity && existsSync(file));
    const all = [
      ...found.flatMap(({ identity }) => identity ?? []),
      ...(sources.some(({ identitiesOnly }) => identitiesOnly) ? [] : held),
    ];
    const advice = [
      ...failures,
      ...unusable.map(({ file }) => whyUnusable(file)),
      "add yours to the SSH agent with ssh-add, or set CROFT_SSH_KEY to its path",
    ].join("; ");
    if (all.length === 0) throw new CredentialsError(`no SSH key: ${advice}`);
    return {
      identities: all.filter((identity) => withKey(all, identity.key) === identity),
      advice,
    };
  }

  /** A public key selects one key of the agent, as it does for `ssh -i`. */
  private async namedIdentity(path: string, access: HostAccess): Promise<Identity> {
    const key = (this.named ??= namedKey(path, this.env["CROFT_SSH_KEY_PASSPHRASE"]));
    if (key.isPrivateKey()) return { key, name: path };
    const identity = withKey((await this.inAgents(await this.sourcesOf(access))).held, key);
    if (identity !== undefined) return identity;
    throw new CredentialsError(
      `CROFT_SSH_KEY: ${path} is a public key that no SSH agent has; use the private key, which is the file without .pub`,
    );
  }

  /** A `Host` block may name the host or its address. Without OpenSSH, there is only the agent. */
  private sourcesOf({ host, address, port, user }: HostAccess): Promise<KeySources[]> {
    const agent = this.env["SSH_AUTH_SOCK"] || undefined;
    const fallback = () => ({ identityFiles: [], identitiesOnly: false, agent });
    const options = ["-l", user, "-p", String(port)];
    return Promise.all(
      [host, address].map((name) => sshConfigOf(name, options, this.env).catch(fallback)),
    );
  }

  private async inAgents(sources: readonly KeySources[]) {
    const sockets = [...new Set(sources.flatMap(({ agent }) => agent ?? []))];
    for (const socket of sockets)
      if (!this.agents.has(socket)) this.agents.set(socket, listAgent(socket));
    const answers = await Promise.all(sockets.map((socket) => this.agents.get(socket)!));
    return {
      held: answers.flatMap((answer) => (answer instanceof Error ? [] : answer)),
      failures: answers.flatMap((answer) => (answer instanceof Error ? answer.message : [])),
    };
  }
}

/**
 * The public halves of all keys that are offered to any of these hosts. @throws CredentialsError
 */
export async function publicKeysFor(
  hosts: readonly HostAccess[],
  env: NodeJS.ProcessEnv,
): Promise<string[]> {
  const keyring = new Keyring(env);
  const all = await Promise.all(hosts.map((access) => keyring.credentialsFor(access)));
  return [...new Set(all.flatMap(({ identities }) => identities.map(publicKeyOf)))];
}

const withKey = (identities: readonly Identity[], key: ParsedKey) =>
  identities.find((identity) => publicKeyOf(identity) === publicKeyOf({ key }));

/** The file's own key, or else the agent's key that it stands for. */
function identityOf(file: string, held: readonly Identity[]): Identity | undefined {
  const key = [readKey(file), readKey(`${file}.pub`)].find(
    (key): key is ParsedKey => !(key instanceof Error),
  );
  if (key === undefined) return undefined;
  return key.isPrivateKey() ? { key, name: file } : withKey(held, key);
}

function whyUnusable(file: string): string {
  const isSupported = [file, `${file}.pub`].some((path) => !(readKey(path) instanceof Error));
  return isSupported
    ? `${file} is not in the SSH agent`
    : `Croft cannot use ${file} (for a FIDO key, see docs/concepts/security.md#ssh-keys)`;
}

/** ssh2 leaves out the keys that it cannot use. */
function listAgent(agent: string): Promise<Identity[] | Error> {
  return new Promise((resolve) => {
    const fail = (reason: string) => resolve(new Error(`the SSH agent at ${agent} ${reason}`));
    const timer = setTimeout(
      fail,
      AGENT_SECONDS * 1000,
      `gave no answer within ${AGENT_SECONDS} s`,
    );
    new OpenSSHAgent(agent).getIdentities((error, keys = []) => {
      clearTimeout(timer);
      if (error) return fail("cannot be reached");
      resolve((keys as ParsedKey[]).map((key) => ({ key, name: key.comment, agent })));
    });
  });
}
