import { execFileSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { homedir, tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parse, stringify } from "yaml";
import { cacheFolder, stackPaths } from "#lab/paths";
import { quote } from "#provider/shell-file";
import type { LabSite } from "./site";
import { inTerminal } from "./terminal";

export type Answer = readonly [question: string, answer: string];

export const password = "tulip and 7 herons";

/**
 * Makes a bare host what an installer leaves: a user `me` with a password, who may use sudo with
 * that password.
 */
export const addUser = `useradd -m -s /bin/bash -G sudo me && echo 'me:${password}' | chpasswd`;

export const asInstalled = (site: LabSite, host: string) => site.on(host, addUser);

/**
 * The workstation's files that the user changes, and therefore has copies of. OpenSSH takes the
 * home from /etc/passwd.
 */
const ownFiles = [
  "/etc/passwd",
  "/etc/resolv.conf",
  "/etc/ssl/certs",
  "/usr/local/share/ca-certificates",
];

/**
 * Somebody with an empty home directory, no SSH key and no Pulumi, and a resolver and a trust store
 * of their own.
 */
export class NewUser {
  readonly home = mkdtempSync(join(tmpdir(), "croft-home-"));
  /** Runs its arguments with the user's files mounted. */
  readonly launcher = this.path(".system/run");
  readonly environment: NodeJS.ProcessEnv;

  constructor() {
    for (const folder of [".pulumi", ".local/bin", ".system"])
      mkdirSync(this.path(folder), { recursive: true });
    for (const name of [".npm", ".npmrc"])
      if (existsSync(join(homedir(), name))) symlinkSync(join(homedir(), name), this.path(name));
    this.write(".gitconfig", "[user]\nname = Test\nemail = test@example.org\n");
    execFileSync("cp", ["-aH", "--parents", ...ownFiles, this.path(".system")], { cwd: "/" });
    this.write(
      ".system/etc/passwd",
      this.read(".system/etc/passwd").replace(":/root:", `:${this.home}:`),
    );
    const mounts = ownFiles.map((path) => `mount --bind ${this.home}/.system${path} ${path}`);
    // The hooks of update-ca-certificates would change the stores of other software.
    const script = [
      ...mounts,
      "mount -t tmpfs none /etc/ca-certificates/update.d",
      'exec "$@"',
    ].join(" && ");
    writeFileSync(
      this.launcher,
      `#!/bin/sh\nexec unshare --mount sh -c ${quote(script)} sh "$@"\n`,
      { mode: 0o755 },
    );
    const kept = Object.entries(process.env).filter(
      ([name]) => !/^(npm_|CI$|NODE_ENV$|SSH_|PULUMI_|CROFT_)/i.test(name),
    );
    const path = process.env["PATH"]!.split(":").filter(
      (folder) => !existsSync(join(folder, "pulumi")),
    );
    this.environment = {
      ...Object.fromEntries(kept),
      HOME: this.home,
      PATH: [this.path(".local/bin"), ...path].join(":"),
      CROFT_CACHE: cacheFolder(),
      PULUMI_SKIP_UPDATE_CHECK: "true",
    };
  }

  /** Replaces the internet by the mirror and the plugins of a lab. */
  useMirrorOf(stack: string): void {
    const paths = stackPaths(process.cwd(), stack);
    const { artifacts } = parse(readFileSync(paths.overlay, "utf8")) as {
      artifacts: { mirror: object };
    };
    this.write("mirror.yaml", stringify({ artifacts: { mirror: artifacts.mirror } }));
    symlinkSync(join(paths.pulumiHome, "plugins"), this.path(".pulumi/plugins"));
    // The stand-in for the Kubernetes plugin runs it.
    symlinkSync(join(cacheFolder(), "bin/helm"), this.path(".local/bin/helm"));
    Object.assign(this.environment, {
      CROFT_OVERLAY: this.path("mirror.yaml"),
      CROFT_TEST_UPSTREAM: JSON.stringify(artifacts),
      NODE_OPTIONS: `--require ${resolve("dist/test/lab/support/upstream-sites.js")}`,
    });
  }

  /**
   * Types into a terminal in ~/datacentre, if that exists, and expects success.
   * @returns what the terminal has shown
   */
  async type(text: string, ...answers: readonly Answer[]): Promise<string> {
    const script = `set -e; stty cols 160 rows 50; cd ~/datacentre 2>/dev/null || cd\n${text}`;
    const shown = await inTerminal(
      `${this.launcher} bash -c ${quote(script)}`,
      this.environment,
      answers,
    );
    const plain = shown.replace(/\x1b\[[\d;?]*[a-z]|\r/gi, "");
    console.log(`$ ${text}\n${plain.slice(-3000)}`);
    return plain;
  }

  path(name: string): string {
    return join(this.home, name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), "utf8");
  }

  write(name: string, text: string): void {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), text);
  }

  remove(): void {
    rmSync(this.home, { recursive: true });
  }
}
