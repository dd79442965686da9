import type { HostAccess } from "./access";
import type { Describer } from "./description";
import type { Guard } from "./guard/guard";

/**
 * The properties of one resource, by name: JSON, with `undefined` for absent ones. `access` is one
 * of them, or lies inside others if the kind works on several hosts, or is absent if it works from
 * the workstation.
 */
export type Properties = Record<string, unknown>;

/**
 * What a difference in one top-level input means.
 * - `update`: the live object is changed in place.
 * - `replace`: the object is deleted and then created again; only for what cannot be changed in
 *   place.
 * - `silent`: a difference is never shown (how to reach a host is not part of its configuration).
 * - `kept`: silent, and carried over from one read to the next. The Pulumi program only provides
 *   the initial value; after that, the state's value counts. Not for secrets, since the value loses
 *   its secret mark.
 */
export type OnChange = "update" | "replace" | "silent" | "kept";

/** One invalid input, named by its property path; all of them are reported at once. */
export interface InputFault {
  readonly property: string;
  readonly reason: string;
}

/**
 * A constant shell text (POSIX sh) and its data. Every entry of `vars` becomes a quoted shell
 * variable, set inside the script that travels on stdin, so that no value appears in a process
 * list. Keys match /^[a-z][a-z0-9_]*$/.
 *
 * Every script can call `fact NAME VALUE` (one value) and `factf NAME < bytes` (a value from
 * stdin); `Answer.facts` returns these values. A script that makes changes can also call
 * `put MODE PATH < bytes`, which replaces a file atomically. To fill or check the new file itself,
 * it calls `candidate PATH`, which creates the temporary file `$candidate`, and then
 * `replace PATH`, which renames it.
 */
export interface Script {
  readonly text: string;
  readonly vars?: Readonly<Record<string, string>>;
}

/** The result of one script. */
export interface Answer {
  /** Exit code of the script. */
  readonly code: number;
  /** Everything printed on stdout other than facts. */
  readonly stdout: string;
  readonly stderr: string;
  /** Values printed by `fact` and `factf`, by name; the last one of a name wins. */
  readonly facts: Readonly<Record<string, string>>;
}

/**
 * Reads hosts. Probes of one host that are requested almost together are sent as one script in one
 * round trip.
 */
export interface Reader {
  /**
   * Runs a read-only script as root. Identical scripts that are requested together run once.
   * @throws UnreachableError if the host cannot be reached. An exit code other than 0 is for the
   * caller to judge.
   */
  probe(access: HostAccess, script: Script): Promise<Answer>;
}

export interface RunOptions {
  /** The remote command is stopped after this many seconds. @default 300 */
  readonly timeoutSeconds?: number;
  /** Bytes for the script's stdin (`cat` reads them): files and secrets travel here. */
  readonly stdin?: string | Buffer;
  /**
   * True when `stdin` holds no secret, so that errors may quote it.
   * @default false: its lines are masked
   */
  readonly plainStdin?: boolean;
  /**
   * For a change that may lock us out: it is rolled back unless a new connection succeeds after it.
   * @default unguarded
   */
  readonly guard?: Guard | undefined;
  /** Takes what the script prints with `progress`. @default the session's `progress` */
  readonly onProgress?: (text: string) => void;
  /** Cancels the script. @default the session's */
  readonly signal?: AbortSignal;
}

/** Changes hosts. */
export interface Session extends Reader {
  /**
   * Runs a script as root and returns its answer. Text that the script prints with the shell
   * function `progress` appears on the resource's row while it runs.
   * @throws RemoteError if the exit code is not 0, with the last lines of stderr. Masked in it are
   * the lines of `stdin`, variables whose name contains "secret", "token", "password", "passphrase"
   * or "key", and values that look like keys.
   */
  run(access: HostAccess, script: Script, options?: RunOptions): Promise<Answer>;
  /**
   * Shows a short text on the resource's own row, e.g. "images 3/7". A warning is still there when
   * the run has ended.
   */
  progress(text: string, level?: "warning"): void;
  /** Aborted when the engine cancels the operation. */
  readonly signal: AbortSignal;
}

/** The result of a read. */
export interface Live<I> {
  /**
   * The inputs as the machine has them, so that drift is an ordinary difference between live and
   * declared inputs.
   */
  readonly inputs: I;
  /** Properties that are not inputs (facts, identifiers). @default none */
  readonly outputs?: Properties;
  /** Problems that no input shows: "node1: ...", each printed once in a run. @default none */
  readonly warnings?: readonly string[];
  /**
   * Only reads. Compares the next declaration with what this read has found beyond the inputs,
   * whether or not this resource changes. The engine waits for it, so it has to be fast if nothing
   * differs.
   */
  inspect?(declared: I): Inspection | Promise<Inspection>;
}

export interface Inspection {
  /** What differs, in the user's terms. Pulumi prints them, and `describe` gets them. */
  readonly details: readonly string[];
  /** @default none */
  readonly warnings?: readonly string[];
  /**
   * They fail the preview and the run, before this resource or any that depends on it changes.
   * @default none
   */
  readonly refusals?: readonly string[];
}

/**
 * One kind of resource. `I` is the shape of its inputs, plain values after the engine has resolved
 * them. Only `refuse`, `warn`, `read`, `create`, `update` and `delete` contact hosts. Each must be
 * idempotent, and `create` adopts what it finds, because an engine that was killed may have lost
 * the record of a finished step.
 */
export interface Kind<I extends object> extends Describer<I> {
  /** Type token, `croft:<module>:<Class>`. */
  readonly type: string;
  /** Every input and what a difference in it means. Check refuses an input that is not listed. */
  readonly onChange: { readonly [K in keyof Required<I>]: OnChange };
  /** The inputs that may be absent. @default none */
  readonly optional?: readonly (keyof I)[];
  /**
   * The input that says whether its host is on: the only one that can change while that is declared
   * stopped.
   */
  readonly standing?: keyof I;
  /**
   * An input with entries by name, where only the state knows which entries have to be removed. The
   * state keeps them while the host is offline, and after a failed update. Not for secrets.
   */
  readonly entries?: keyof I;
  /**
   * True if it stands for its host, which is claimed for the stack when it is created, and released
   * when it is deleted.
   */
  readonly ownsHost?: true;
  /**
   * True if users name such resources. Its object then stays if the run has declared it under
   * another name.
   */
  readonly survivesRenaming?: true;
  /**
   * True if its read only looks for faults, and so succeeds on a fresh machine, where there is
   * nothing to adopt.
   */
  readonly onlyChecks?: true;
  /**
   * Pure. What is wrong with the inputs themselves. Defaults are not filled in here: the resource
   * class does that.
   */
  check?(inputs: I): InputFault[];
  /** Stable, unique among the resources of this kind: made from names, e.g. "node1:/etc/hosts". */
  id(inputs: I): string;
  /**
   * Reads the live object. `declared` are the inputs in the state: what to look for, and the hash
   * to compare secret content with. Undefined if the object is gone.
   */
  read(reader: Reader, declared: I): Promise<Live<I> | undefined>;
  /**
   * Why `create` or `update` is impossible from the hosts' present state, one sentence each; empty
   * if it is possible. Only reads. The run calls this before it changes anything, and so does the
   * preview, which must not promise what the run will refuse. A refusal fails the preview, unless
   * this declaration is the one that was last applied: then the drift is shown, with a warning.
   * @param live inputs as last read; absent for an object that is to be created
   */
  refuse?(reader: Reader, declared: I, live?: I): readonly string[] | Promise<readonly string[]>;
  /**
   * What the user should know before `create` or `update`, one sentence each. Only reads. The
   * preview and the run both print them, and neither fails if this does, except that the preview
   * fails for a host that cannot be asked.
   * @param live as for `refuse`
   */
  warn?(reader: Reader, declared: I, live?: I): Promise<readonly string[]>;
  /** Creates the object and returns outputs that are not inputs. */
  create(session: Session, inputs: I): Promise<Properties | void>;
  /**
   * Applies the difference; `changed` names the top-level inputs that differ. It is empty if the
   * engine repeats a step that failed although the live inputs agree: check again what made it
   * fail.
   */
  update(
    session: Session,
    olds: I,
    news: I,
    changed: readonly (keyof I)[],
  ): Promise<Properties | void>;
  /** Deletes the object; must succeed if it is already gone. */
  delete(session: Session, inputs: I): Promise<void>;
}
