import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import {
  clockScriptPath,
  healScriptPath,
  releaseSettingsPath,
  releasesScriptPath,
} from "#components/data/backups/live/places";
import { planReleaseBackups } from "#components/data/backups/plan-releases";
import { clockScript, healScript } from "#components/data/backups/render";
import { renderReleaseFiles } from "#components/data/backups/render-releases";
import type { Site } from "#inventory/site";
import type { HostAccess } from "#provider/access";
import type { Answer, RunOptions, Script, Session } from "#provider/kind";
import { answerOf } from "#provider/ssh/answer";
import { RemoteError } from "#provider/ssh/errors";
import { FrameReader } from "#provider/ssh/frame-reader";
import { renderRun } from "#provider/ssh/script";
import { access } from "#test/provider/support/world";
import { StandInHost } from "#test/components/kubernetes/stand-in-host";
import { failing, SimulatedCluster } from "./simulated-cluster";

/** One call of a command that the test decides about. */
export interface Call {
  readonly actor: Actor;
  /** "borg create ..." */
  readonly line: readonly string[];
  readonly folder: string;
}

const realPath = `PATH='${process.env["PATH"]}'`;

/** Asks the test what to do, which answers with shell text. */
const shim = `answer=$({ printf '%s\\0' "$ACTOR" "$(pwd)" "\${0##*/}" "$@"; case "$*" in *" -f -" | *" @- "*) cat ;; esac; } |
  ${realPath} curl -qsS --noproxy '*' --unix-socket "$host/socket" --data-binary @- http://test/) || exit
eval "$answer"`;

/**
 * containerd with the one container of the pod. The file `task` has its state, and `pauses` a line
 * for each pause.
 */
const ctr = `case $4 in
  list) echo "TASK PID STATUS"; echo "container-1 1 $(cat "$host/task")" ;;
  ps) echo "PID INFO" ;;
  pause) echo PAUSED | tee -a "$host/pauses" >"$host/task" ;;
  resume) echo RUNNING >"$host/task" ;;
esac`;

const bundle = {
  annotations: {
    "io.kubernetes.cri.sandbox-uid": "uid-1",
    "io.kubernetes.cri.container-type": "container",
  },
};

/**
 * What a node finds outside volumes is in the file `inspected`, as "NAMESPACE POD CONTAINER
 * EMPTY_VOLUME MIB FOLDER".
 */
const findUnkept = (root: string) =>
  `awk -F '\\t' '{ printf "{\\"pod\\": \\"%s\\", \\"problem\\": \\"%s has written %s MiB to %s\\"}\\n", $2, $3, $5, $6 }' ${root}/inspected`;

/** The unit stays in its actor's process group, so the two are killed together. */
const systemdRun =
  'case $* in *--pipe*) until [ "$1" = -- ]; do shift; done; shift; exec "$@" ;; esac; until [ "$1" = /bin/sh ]; do shift; done; "$@" >/dev/null 2>&1 8>&- &';

/** Shell text that runs the real command. */
const real = `${realPath} exec "\${0##*/}" "$@"`;

/** Shell text after which the command makes no progress. */
export const frozen = "kill -STOP $$";

/** A control plane on which the real scripts and the real Python package run, several at a time. */
export class SimulatedHost {
  readonly files: StandInHost;
  readonly root: string;
  readonly cluster: SimulatedCluster;
  readonly actors: Actor[] = [];
  private leaseWriter: Actor | undefined;
  /** Returns shell text in place of the command, if it is to be replaced. */
  intercept: (call: Call) => string | void | Promise<string | void> = () => undefined;

  constructor(files: Readonly<Record<string, string>>) {
    const shims = ["kubectl", "borg", "mv", "df", "crictl", "systemctl"].map(
      (name) => [name, shim] as const,
    );
    const commands = {
      ...Object.fromEntries(shims),
      "systemd-run": systemdRun,
      ctr,
      borgmatic: ":",
      sync: ":",
      curl: `case "$*" in *" -X "*) ;; *) exec echo ok ;; esac\n${shim}`,
    };
    const own = {
      "own/member": "digest",
      "etc/admin.conf": "",
      "borgmatic/passphrase": "word",
      "backups/repository": "",
      "metrics/other.prom": "",
      "bundles/container-1/config.json": JSON.stringify(bundle),
      task: "RUNNING\n",
    };
    this.files = new StandInHost(commands, { ...own, inspected: "", ...files });
    this.root = this.files.folder;
    this.cluster = new SimulatedCluster(this.root);
    const server = createServer((request, response) => {
      void text(request)
        .then((body) => this.answer(body))
        .catch(({ stack }: Error) => failing(stack!, 99))
        .then((script) => response.end(script));
    }).listen(`${this.root}/socket`);
    onTestFinished(() => {
      for (const actor of this.actors) actor.kill();
      server.close();
    });
  }

  /** Writes the files that `pulumi up` would, and a variant of them for impatient actors. */
  install(site: Site): void {
    const rendered = renderReleaseFiles(planReleaseBackups(site)!, site.backups!.keep);
    rendered[healScriptPath] = healScript;
    rendered[clockScriptPath] = clockScript;
    const settings = JSON.parse(rendered[releaseSettingsPath]!) as { scripts: object };
    settings.scripts = { ...settings.scripts, find_unkept: findUnkept(this.root) };
    rendered[releaseSettingsPath] = JSON.stringify(settings, undefined, 2);
    for (const path of [releasesScriptPath, releaseSettingsPath])
      rendered[impatient(path)] = impatient(rendered[path]!);
    for (const [path, content] of Object.entries(rendered))
      this.files.write(this.files.moved(path).slice(this.root.length), this.files.moved(content));
  }

  actor(name: string): Actor {
    return this.actors[this.actors.push(new Actor(name, this.actors.length, this.files)) - 1]!;
  }

  /** The Lease that it leaves expires at once, instead of after 90 seconds. */
  kill(actor: Actor): void {
    actor.kill();
    if (this.leaseWriter === actor) this.cluster.expireLease();
  }

  private async answer(body: string): Promise<string> {
    const [id, folder = "", name = "", ...args] = body.split("\0");
    const stdin = args.pop()!;
    // Of a request to the API, only its method and its path.
    if (name === "curl")
      args.splice(0, Infinity, args.at(-2)!, args.at(-1)!.replace(/^https:..[^/]*/, ""));
    while (["--server", "-n"].includes(args[0] ?? "")) args.splice(0, 2);
    const actor = this.actors[Number(id)]!;
    const replaced = actor.signal.aborted
      ? undefined
      : await this.intercept({ actor, line: [name, ...args], folder });
    if (actor.signal.aborted) return "exit 137";
    if (typeof replaced === "string") return replaced;
    if (name === "curl") return this.cluster.request(args[0]!, args[1]!, stdin);
    if (name !== "kubectl") return name === "systemctl" || name === "crictl" ? "" : real;
    const { lease } = this.cluster;
    const script = this.cluster.kubectl(args, stdin);
    if (this.cluster.lease !== lease) this.leaseWriter = actor;
    return script;
  }
}

/** With three seconds in place of the ten minutes after which a step has stalled. */
const impatient = (script: string) =>
  script
    .replaceAll("backup-releases.", "impatient.")
    .replace('"stall_seconds": 600', '"stall_seconds": 3')
    .replace("$! 600 ", "$! 3 ");

/** One command, `pulumi up` or unit. Once it is killed, nothing that it does reaches the host. */
export class Actor implements Session {
  private readonly life = new AbortController();
  readonly signal = this.life.signal;
  readonly lines: string[] = [];
  isImpatient = false;
  private readonly groups = new Set<number>();

  constructor(
    readonly name: string,
    private readonly id: number,
    private readonly files: StandInHost,
  ) {}

  readonly progress = (line: string) => void this.lines.push(line);

  kill(): void {
    this.life.abort(new Error("killed"));
    for (const group of this.groups) killGroup(group);
  }

  async sh(script: string): Promise<string> {
    const { folder } = this.files;
    return (
      await this.run(access, { text: `cd ${folder}; export HOME=${folder}/backups; ${script}` })
    ).stdout;
  }

  probe(_access: HostAccess, script: Script): Promise<Answer> {
    return this.play(script, {});
  }

  async run({ host }: HostAccess, script: Script, options: RunOptions = {}): Promise<Answer> {
    const answer = await this.play(script, options);
    if (answer.code !== 0) throw new RemoteError(host, answer.code, answer.stderr);
    return answer;
  }

  /** With the Python package, a script is too long for an argument. */
  private scriptFile(text: string): string {
    const name = `scripts/${randomUUID()}`;
    this.files.write(name, text);
    return `${this.files.folder}/${name}`;
  }

  private async play(
    script: Script,
    { stdin = "", onProgress = this.progress }: RunOptions,
  ): Promise<Answer> {
    this.signal.throwIfAborted();
    const adapted = (given: string) =>
      this.files.moved(this.isImpatient ? impatient(given) : given);
    const env = {
      ...process.env,
      PATH: `${this.files.folder}/bin:${process.env["PATH"]}`,
      LC_ALL: "C",
      // The tests' repositories are not encrypted, which saves time.
      BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK: "yes",
      ACTOR: String(this.id),
    };
    const child = spawn("sh", [this.scriptFile(adapted(renderRun(script)))], {
      env,
      detached: true,
    });
    this.groups.add(child.pid!);
    // A simulated pod is ready at once or never.
    child.stdin
      .on("error", () => undefined)
      .end(adapted(String(stdin)).replace('"seconds":300', '"seconds":0'));
    const reader = new FrameReader(onProgress);
    child.stdout.on("data", (data: Buffer) => reader.push(data));
    // As systemd does with what a unit leaves behind.
    child.on("exit", () => (killGroup(child.pid!), this.groups.delete(child.pid!)));
    const [stderr] = await Promise.all([text(child.stderr), once(child, "close")]);
    this.signal.throwIfAborted();
    return { ...answerOf(reader.files(), 0)!, stderr };
  }
}

function killGroup(group: number): void {
  try {
    process.kill(-group, "SIGKILL");
  } catch {
    // All its processes have ended.
  }
}
