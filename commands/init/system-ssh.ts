import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { HostAccess } from "../../provider/access";
import type { SshConfig } from "../../provider/ssh/config";
import { ownKeyPath } from "../../provider/ssh/credentials";
import { bracketed } from "../../provider/text";
import { UsageError } from "../command-line";
import { type CommandContext, onTerminal } from "../run";

/**
 * One login by the user's own `ssh`, which knows passwords, FIDO keys and everything in its
 * configuration. It, sudo and su read passwords from the terminal, so Croft never has them.
 */
export class SystemSsh {
  /** Not in TMPDIR, which on macOS is too long for the path of a socket. */
  private readonly folder = mkdtempSync("/tmp/croft-ssh-");
  private readonly options: readonly string[];

  constructor(
    private readonly destination: string,
    { user, port, hostKey, jump }: HostAccess,
    { identityFiles, proxy }: SshConfig,
    private readonly context: CommandContext,
  ) {
    const { env, ask } = context;
    writeFileSync(join(this.folder, "known_hosts"), `* ${hostKey}\n`);
    const settings = {
      // Only the host with the confirmed key gets a password, whatever the configuration allows.
      UserKnownHostsFile: join(this.folder, "known_hosts"),
      GlobalKnownHostsFile: "/dev/null",
      StrictHostKeyChecking: "yes",
      HostKeyAlgorithms: "ssh-ed25519",
      ControlMaster: "auto",
      ControlPath: join(this.folder, "control"),
      ControlPersist: "10m",
      ClearAllForwardings: "yes",
      ForwardAgent: "no",
      RemoteCommand: "none",
      ServerAliveInterval: "15",
      LogLevel: "ERROR",
      ...(jump && !proxy && { ProxyJump: `${jump.user}@${bracketed(jump.address)}:${jump.port}` }),
      ...(ask === undefined && { BatchMode: "yes" }),
    };
    // With `-i`, ssh no longer tries its default files.
    const keys = [env["CROFT_SSH_KEY"] ?? "", ownKeyPath(env), ...identityFiles].filter(existsSync);
    this.options = [
      ...["-l", user, "-p", String(port)],
      ...Object.entries(settings).flatMap(([name, value]) => ["-o", `${name}=${value}`]),
      ...keys.flatMap((file) => ["-i", file]),
    ];
  }

  /**
   * Runs a script as the user. @param doing for the error @returns its output @throws UsageError
   */
  read(doing: string, script: string): Promise<string> {
    return this.run(doing, "sh", script, false);
  }

  /**
   * Runs a script on the terminal. @param shell a command that takes `-c`, such as `sudo sh`
   * @throws UsageError
   */
  async interact(doing: string, shell: string, script: string): Promise<void> {
    await this.run(doing, shell, script, this.context.ask !== undefined);
  }

  close(): void {
    spawnSync("ssh", [...this.options, "-O", "exit", "--", this.destination], {
      env: this.context.env,
    });
    rmSync(this.folder, { recursive: true, force: true });
  }

  private run(
    doing: string,
    shell: string,
    script: string,
    isInteractive: boolean,
  ): Promise<string> {
    // The standard input is for passwords, and every login shell leaves Base64 in single quotes
    // alone.
    const line = `${shell} -c 'eval "$(echo ${Buffer.from(script).toString("base64")} | base64 -d)"'`;
    return onTerminal(this.context, async () => {
      const child = spawn(
        "ssh",
        [...this.options, isInteractive ? "-t" : "-T", "--", this.destination, line],
        {
          env: this.context.env,
          stdio: isInteractive ? "inherit" : ["ignore", "pipe", "inherit"],
        },
      );
      const [output, [code]] = await Promise.all([
        child.stdout ? text(child.stdout) : "",
        once(child, "exit"),
      ]);
      if (code !== 0)
        throw new UsageError(`${this.destination}: ${doing} has failed, as shown above`);
      return output;
    });
  }
}
