/** Chooses a backup of the state and verifies it in memory, for `recover` and `restore state`. */
import { posix } from "node:path";
import { list } from "tar";
import { type Archive, chosen } from "../../components/data/recovery/archives";
import { exportedPassphrase } from "../pulumi-cli";
import { UsageError } from "../command-line";
import { type CommandContext, isYes } from "../run";
import { type Origin, proofFile, type StateFiles, verify } from "../state-authentication";

/** Its name and time are what its writer has chosen. */
export interface ListedState extends Archive {
  /** For people: a repository, or "the bucket". */
  readonly place: string;
  /** @returns the output of `print_state` */
  download(): Promise<string>;
}

export interface StateSource {
  /** Oldest first. */
  readonly states: readonly ListedState[];
  /**
   * If it was typed. Every host has it, so it proves nothing, even if it is typed again for the
   * stack.
   */
  readonly backupPassphrase: string;
}

export interface SavedState extends ListedState {
  readonly stack: string;
  readonly files: StateFiles;
  /** @default absent: it is not verified */
  readonly verified?: Origin & { readonly passphrase: string };
  /** Whether its proof has failed with a passphrase. @default false */
  readonly isMismatch?: boolean;
}

/** Each is downloaded, and those of an older Croft all lack a proof. */
const maxSearched = 20;

/**
 * The newest whose time starts with `at`, or an older one that the user prefers because it is
 * verified. @throws UsageError
 */
export async function chooseState(
  { states, backupPassphrase }: StateSource,
  at: string | undefined,
  context: CommandContext,
): Promise<SavedState> {
  const { ask, say } = context;
  const verifier = new Verifier(backupPassphrase, context);
  const listed = chosen("the state", states, at);
  const newest = await verifier.check(await download(listed, context));
  if (newest.verified) return newest;
  say(
    `warning: the state of ${newest.time} in ${newest.place} is NOT VERIFIED: ${doubtAbout(newest)}.`,
  );
  if (ask === undefined) return newest;
  for (const candidate of states.slice(0, states.indexOf(listed)).slice(-maxSearched).reverse()) {
    if (verifier.lacksPassphrase()) break;
    const saved = await download(candidate, context).catch(({ message }: Error) =>
      say(`warning: ${message}`),
    );
    const older = saved && (await verifier.check(saved));
    if (!older?.verified) continue;
    say(
      `The state of ${timeOf(older)} is verified. It lacks whatever was applied between then and ${newest.time}.`,
    );
    return isYes(await ask("Use the older, verified state? [yes, no] ")) ? older : newest;
  }
  return newest;
}

/** The authenticated one if there is one, since a host can store an old state under a new time. */
export const timeOf = ({ time, verified }: SavedState): string =>
  verified ? `${verified.time.replace("T", " ").slice(0, 19)} UTC` : time;

function doubtAbout({ files, isMismatch }: SavedState): string {
  if (isMismatch) return "it has been altered, or the stack had another passphrase then";
  return files.has(proofFile)
    ? "that needs the stack's passphrase"
    : "it has no authentication, as with Croft 0.4.0 or older, without the stack's passphrase, or after an intruder has removed it";
}

/**
 * Asks for the stack's passphrase when a state first needs it, and once more after the first
 * mismatch.
 */
class Verifier {
  private readonly passphrases: string[];

  constructor(
    private readonly backupPassphrase: string,
    private readonly context: CommandContext,
  ) {
    this.passphrases = [exportedPassphrase(context) ?? []].flat();
  }

  /** Whether the user has answered without one. */
  lacksPassphrase = () => this.passphrases[0] === "";

  async check(state: SavedState): Promise<SavedState> {
    if (!state.files.has(proofFile)) return state;
    const { askSecretly, say } = this.context;
    let isMismatch = false;
    for (const attempt of [0, 1]) {
      if (this.passphrases[attempt] === undefined && askSecretly !== undefined) {
        if (attempt > 0)
          say(
            "That passphrase does not verify the backup. If you have changed it since, type the former one.",
          );
        this.passphrases.push(await askSecretly(`Passphrase of the stack ${state.stack}: `));
      }
      const passphrase = this.passphrases[attempt];
      if (!passphrase) break;
      if (passphrase === this.backupPassphrase) {
        say("That is the passphrase of the backups. Every host has it, so it cannot verify them.");
        continue;
      }
      const origin = verify(state.files, passphrase);
      if (origin) return { ...state, verified: { ...origin, passphrase } };
      isMismatch = true;
    }
    return { ...state, isMismatch };
  }
}

async function download(listed: ListedState, { say }: CommandContext): Promise<SavedState> {
  say(`Downloading the state of ${listed.time}.`);
  const files = filesIn(Buffer.from(await listed.download(), "base64"));
  const [stack] = [...files.keys()].flatMap(
    (name) => /^Pulumi\.(\w[\w.-]*)\.yaml$/.exec(name)?.[1] ?? [],
  );
  if (stack === undefined || !files.has("state.json") || !files.has("inventory.yaml"))
    throw new UsageError(
      `the backup of ${listed.time} in ${listed.place} is not a complete state; --at takes an earlier one`,
    );
  return { ...listed, stack, files };
}

/** The regular files of a tar archive. */
function filesIn(archive: Buffer): StateFiles {
  const files = new Map<string, Buffer>();
  list({
    sync: true,
    onReadEntry(entry) {
      if (entry.type !== "File") return;
      const chunks: Buffer[] = [];
      entry.on("data", (chunk) => chunks.push(chunk));
      entry.on("end", () => files.set(posix.normalize(entry.path), Buffer.concat(chunks)));
    },
  }).end(archive);
  return files;
}
