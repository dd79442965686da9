import { spawnSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { pulumiOutput } from "../pulumi-cli";
import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command, CommandContext } from "../run";
import { filesOf } from "../stack-site";
import { type Files, type Outputs, type PeerArgs, planPeer } from "./plan";

const usage = `${command("peer", "NAME [--stack STACK] [--qr] [--no-dns] [--tinc FOLDER] [--ceph FOLDER]")}

Prints the WireGuard configuration of one of the inventory's peers, as the last \`npx croft up\` has made it. It contains the peer's
private key. With --tinc or --ceph, it writes files instead.

  --qr            print it as a QR code, for the WireGuard app of a phone; needs qrencode
  --no-dns        leave out the site's DNS servers
  --tinc FOLDER   write tinc's files, which belong in /etc/tinc/croft for the unit tinc@croft
  --ceph FOLDER   write Ceph's configuration and the peer's key, which belong in /etc/ceph`;

/** @throws UsageError */
export function parsePeer(line: readonly string[]): PeerArgs {
  const [flag, folder] = [{ type: "boolean" }, { type: "string" }] as const;
  const options = { qr: flag, "no-dns": flag, tinc: folder, ceph: folder };
  const { stack, values, positionals } = parseStackLine(line, options);
  const [name, ...others] = positionals;
  if (name === undefined || others.length > 0)
    throw new UsageError(`name one peer, as in \`${command("peer", `phone --stack ${stack}`)}\``);
  const { qr = false, "no-dns": noDns = false, tinc, ceph } = values;
  if (tinc === "" || ceph === "")
    throw new UsageError(`--${tinc === "" ? "tinc" : "ceph"} needs a value`);
  if ((qr || noDns) && (tinc ?? ceph) !== undefined)
    throw new UsageError(
      `--${qr ? "qr" : "no-dns"} is for WireGuard, which --tinc and --ceph do not print; run the command once for each`,
    );
  return { stack, name, qr, dns: !noDns, tinc, ceph };
}

async function outputsOf(stack: string, context: CommandContext): Promise<Outputs> {
  // Says which stacks there are, if this is none.
  filesOf(stack, context);
  const args = ["stack", "output", "--json", "--show-secrets"];
  const text = await pulumiOutput(stack, args, context).catch(({ message }: Error) => {
    throw new UsageError(
      `${message}\nThe peers' keys are in the state of the stack ${stack}, which Pulumi could not read.`,
    );
  });
  return JSON.parse(text) as Outputs;
}

function qrCodeOf(input: string, { env }: CommandContext): string {
  const advice =
    "The QR code needs the package qrencode, and holds about 15 hosts. Without --qr, the command prints a file that the " +
    "WireGuard app can import.";
  const { status, stdout, stderr, error } = spawnSync("qrencode", ["--type=ansiutf8"], {
    env,
    input,
    encoding: "utf8",
  });
  if (status === 0) return stdout;
  const isMissing = (error as NodeJS.ErrnoException | undefined)?.code === "ENOENT";
  throw new UsageError(
    `${isMissing ? "qrencode is not installed" : (error?.message ?? stderr.trim())}\n${advice}`,
  );
}

export const peerCommand: Command<PeerArgs> = {
  usage,
  parse: parsePeer,
  async work(args, context) {
    const { configuration, folders, notes } = planPeer(args, await outputsOf(args.stack, context));
    if (configuration !== undefined)
      context.say((args.qr ? qrCodeOf(configuration, context) : configuration).trimEnd());
    for (const { folder, files } of folders)
      for (const path of writeFiles(resolve(folder), files)) context.say(`wrote ${path}`);
    // The standard output may be the configuration file.
    for (const note of notes) process.stderr.write(`${note}\n`);
    return true;
  },
};

/**
 * Replaces these files, for their owner alone, and leaves the folder's others.
 * @returns their paths @throws UsageError
 */
export function writeFiles(folder: string, files: Files): string[] {
  return Object.entries(files).map(([name, text]) => {
    const path = join(folder, name);
    try {
      mkdirSync(dirname(path), { recursive: true });
      // An existing file would keep its mode.
      rmSync(path, { force: true });
      // tinc runs its hooks.
      writeFileSync(path, text, { mode: /-(up|down)$/.test(name) ? 0o700 : 0o600, flag: "wx" });
    } catch (error) {
      throw new UsageError(
        `${path} cannot be written (${(error as NodeJS.ErrnoException).code}); name a folder of your own, and copy its files as root`,
      );
    }
    return path;
  });
}
