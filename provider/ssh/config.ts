import { execFile } from "node:child_process";
import { userInfo } from "node:os";
import { promisify } from "node:util";

/** What OpenSSH would use for a destination. @see ssh_config(5) */
export interface SshConfig {
  readonly hostname: string;
  readonly port: number;
  readonly user: string;
  /** They need not exist. */
  readonly identityFiles: readonly string[];
  /** Whether the agent's other keys stay unused. */
  readonly identitiesOnly: boolean;
  /** Path of the agent's socket. */
  readonly agent: string | undefined;
  readonly knownHostsFiles: readonly string[];
  /** Its name in those files. */
  readonly knownAs: string;
  /** The value of ProxyJump or ProxyCommand. */
  readonly proxy: string | undefined;
}

/**
 * Asks `ssh -G`, which connects to nothing.
 * @param options arguments of ssh, such as `-l USER`
 * @throws Error if ssh is not installed, or refuses its configuration
 */
export async function sshConfigOf(
  destination: string,
  options: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<SshConfig> {
  const args = ["-G", "-T", ...options, "--", destination];
  const { stdout } = await promisify(execFile)("ssh", args, { env, timeout: 30_000 });
  const all = (key: string) =>
    stdout
      .split("\n")
      .flatMap((line) => (line.startsWith(`${key} `) ? line.slice(key.length + 1) : []));
  const [hostname, port, user] = [all("hostname")[0]!, all("port")[0]!, all("user")[0]!];
  const tokens = { d: env["HOME"], h: hostname, n: destination, p: port, r: user };
  const expanded = (path: string) => expand(path, tokens, env);
  const [agent = "SSH_AUTH_SOCK"] = all("identityagent");
  const variable = agent === "SSH_AUTH_SOCK" ? agent : /^\$(\w+)$/.exec(agent)?.[1];
  return {
    hostname,
    port: Number(port),
    user,
    identityFiles: all("identityfile").map(expanded),
    identitiesOnly: all("identitiesonly")[0] === "yes",
    agent: agent === "none" ? undefined : (variable ? env[variable] : expanded(agent)) || undefined,
    knownHostsFiles: all("userknownhostsfile").flatMap((files) => files.split(" ").map(expanded)),
    knownAs: all("hostkeyalias")[0] ?? (port === "22" ? hostname : `[${hostname}]:${port}`),
    proxy: [...all("proxyjump"), ...all("proxycommand")][0],
  };
}

/** `ssh -G` prints the paths of identities as they are written. */
function expand(
  path: string,
  tokens: Readonly<Record<string, string | undefined>>,
  env: NodeJS.ProcessEnv,
): string {
  return path
    .replace(/^~\//, "%d/")
    .replace(/%(.)|\$\{(\w+)\}/g, (written, token?: string, variable?: string) => {
      if (token === "u") return userInfo().username;
      return (
        (token === undefined ? env[variable!] : token === "%" ? "%" : tokens[token]) ?? written
      );
    });
}
