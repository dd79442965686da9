/** A new user's site, with spare machines, whose workstation and hosts a test can lose. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync } from "node:fs";
import { expect } from "vitest";
import { parseDocument } from "yaml";
import { versions } from "#artifacts/versions";
import { cephMountPoint } from "#commands/init/files";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { Machines } from "./machines";
import { type Answer, asInstalled, NewUser, password } from "./new-user";
import { addressIn, inventoryOf, kubernetes as kubernetes } from "./own-site";
import { LabSite } from "./site";
import { askForRows } from "./rows";

export const passphrase = "a passphrase of the test";
export const unlock: Answer = ["Passphrase of the stack home:", passphrase];
export const confirmUpdate: Answer = ["Perform this update?", "y"];
export const yesTo = (question: string): Answer => [question, "y"];
export const login: Answer[] = [yesTo("Is it the same?"), ["'s password:", password]];
export const sudo: Answer = ["[sudo] password for me:", password];
export const changes = yesTo("Make these changes?");

/** What a freshly installed machine asks. */
export const preparation = [...login, changes, sudo];

/** Like the guestbook, on SQLite. It logs a start without a database. */
export const notesServer = `import http.server as h, os, signal, sqlite3, sys
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
if not os.path.exists("/data/db"): print("started empty", flush=True)
db = sqlite3.connect("/data/db", isolation_level=None)
db.executescript("pragma journal_mode=wal; create table if not exists notes (text)")
class Notes(h.BaseHTTPRequestHandler):
    def do_POST(self):
        db.execute("insert into notes values (?)", [self.rfile.read(int(self.headers["content-length"])).decode()])
        self.do_GET()
    def do_GET(self):
        self.send_response(200); self.end_headers()
        self.wfile.write(("Notes\\n" + "".join(row + "\\n" for row, in db.execute("select * from notes"))).encode())
h.HTTPServer(("", 8080), Notes).serve_forever()`;

/** A container of that server. @param volume a size, or a path of the host */
export const notes = (volume: string, more: object = {}) => ({
  image: applicationRecipes.python.image,
  command: ["python3", "-c", notesServer],
  user: 1000,
  ports: [8080],
  memory: "64Mi",
  volumes: { "/data": volume.startsWith("/") ? { path: volume } : volume },
  ...more,
});

/** For `create`: the Ceph that `init` writes. */
export const labCeph = { version: versions.ceph, filesystem: { mountPoint: cephMountPoint } };

export class RecoverySite {
  user!: NewUser;
  machines!: LabSite;
  /** The machine that has the control plane at present. */
  controlPlane: string;
  /** As the first `up` has printed it. */
  backupPassphrase = "";

  /** @param names of the machines, whose addresses end in 11, 12 and so on */
  constructor(
    private readonly stack: string,
    private readonly names: readonly string[],
  ) {
    this.controlPlane = names[0]!;
  }

  /**
   * @param more what the site needs later: further images, BuildKit for a build context, Ceph with
   * a disk in each machine, an older Croft's containerd, and lego for a `web` with a DNS provider
   */
  async create(
    more: {
      images?: { image: string }[];
      build?: string;
      storage?: object;
      containerd?: string;
      web?: object;
    } = {},
  ): Promise<void> {
    const { images = [], build, storage, web, containerd = kubernetes.containerd } = more;
    const { stack, names } = this;
    const { busybox, guestbook, mariadb, python } = applicationRecipes;
    // They only fill the mirror.
    const releases = Object.fromEntries(
      [busybox, guestbook, mariadb, python, ...images].map(({ image }, n) => [
        `app${n}`,
        { image },
      ]),
    );
    const built = build && { built: { build } };
    const roles = Object.fromEntries(
      names.map((name, n) => [
        name,
        [n === 0 ? "control-plane" : "worker", ...(storage ? ["storage"] : [])],
      ]),
    );
    LabSite.declare(
      stack,
      inventoryOf(stack, roles, {
        kubernetes: { ...kubernetes, containerd },
        releases: { ...releases, ...built },
        storage,
        web,
      }),
    );
    this.machines = await LabSite.bare(stack);
    for (const name of names) await asInstalled(this.machines, name);
    await this.newWorkstation();
  }

  async remove(): Promise<void> {
    await LabSite.remove(this.stack);
    this.user.remove();
  }

  addressOf = (machine: string) => addressIn(this.stack, 11 + this.names.indexOf(machine));

  /** Leaves a machine as an installer does. */
  async reinstall(...args: Parameters<Machines["reinstall"]>): Promise<void> {
    await (await Machines.of(this.stack)).reinstall(...args);
    await asInstalled(this.machines, args[0]);
  }

  /**
   * One that has only Croft, installed from a package outside the project. The former one is gone.
   */
  async newWorkstation(): Promise<void> {
    (this.user as NewUser | undefined)?.remove();
    this.user = new NewUser();
    await this.user.type("mkdir datacentre");
    await this.install(".");
    this.user.useMirrorOf(this.stack);
  }

  /** The project is lost, and the workstation keeps its SSH key. */
  async newFolder(): Promise<void> {
    await this.user.type("cd; rm -rf datacentre; mkdir datacentre");
    await this.install(".");
  }

  /** Installs the Croft of a checkout that is built, in place of the present one. */
  async install(checkout: string): Promise<void> {
    const folder = mkdtempSync(this.user.path("package-"));
    const options = ["--silent", "--ignore-scripts", "--pack-destination", folder];
    execFileSync("npm", ["pack", ...options], { cwd: checkout });
    await this.user.type(
      `npm install --prefix . --prefer-offline --no-audit ${folder}/croft-*.tgz`,
    );
  }

  /** Runs a command without a terminal, and kills it with its children when it has printed this. */
  async killAt(pattern: RegExp, line: string): Promise<void> {
    const { user } = this;
    const env = { ...user.environment, PULUMI_CONFIG_PASSPHRASE: passphrase };
    const child = spawn(user.launcher, ["sh", "-c", `${line} 2>&1`], {
      cwd: user.path("datacentre"),
      env,
      detached: true,
    });
    let output = "";
    child.stdout.on("data", function watch(chunk: Buffer) {
      if (!pattern.test((output += String(chunk)))) return;
      child.stdout.off("data", watch);
      process.kill(-child.pid!, "SIGKILL");
    });
    expect((await once(child, "exit"))[1], output).toBe("SIGKILL");
  }

  /** Runs `init`, and accepts the place that it suggests for the backups. */
  init(
    machines: readonly string[],
    alerts = "",
    domain: readonly Answer[] = [["Your domain [none]", ""]],
  ): Promise<string> {
    return this.user.type(
      `npx croft init home ${machines.map((machine) => `me@${this.addressOf(machine)}`).join(" ")}`,
      ...machines.flatMap(() => login),
      changes,
      ...machines.map(() => sudo),
      [":/srv/backups]", ""],
      ...(machines.length === 1 ? [yesTo("Use it anyway?")] : []),
      ["[none]", alerts],
      ...domain,
    );
  }

  /**
   * Runs a command with the stack's passphrase in its environment.
   * @param line with "! " before it, it must fail
   */
  croft = (line: string, ...answers: readonly Answer[]) =>
    this.user.type(
      `export PULUMI_CONFIG_PASSPHRASE='${passphrase}'; ${line.replace(/^(! )?/, "$1npx croft ")}`,
      ...answers,
    );

  up = () => this.croft("up --yes -- --skip-preview");

  /** @param edits values by path: `{ "backups.folders": ["/srv"] }`. Undefined removes one. */
  edit(edits: Readonly<Record<string, unknown>>): void {
    const file = "datacentre/stacks/home.yaml";
    const inventory = parseDocument(this.user.read(file));
    for (const [path, value] of Object.entries(edits))
      if (value === undefined) inventory.deleteIn(path.split("."));
      else
        inventory.setIn(
          path.split("."),
          inventory.createNode(value, { aliasDuplicateObjects: false }),
        );
    this.user.write(file, inventory.toString({ lineWidth: 0 }));
  }

  /** The lab may have an earlier patch release of Ceph than `init` writes. */
  private useLabCeph(): void {
    const overlay = readFileSync(this.machines.environment["CROFT_OVERLAY"]!, "utf8");
    const version = parseDocument(overlay).getIn(["storage", "version"]);
    const hasCeph = parseDocument(this.user.read("datacentre/stacks/home.yaml")).has("storage");
    if (hasCeph && version !== undefined) this.edit({ "storage.version": version });
  }

  async firstUp(): Promise<string> {
    this.useLabCeph();
    const shown = await this.user.type(
      "npx croft up",
      ["New passphrase", passphrase],
      ["Repeat it:", passphrase],
      confirmUpdate,
    );
    this.backupPassphrase = /the passphrase of the backups: (\w+)/.exec(shown)![1]!;
    return shown;
  }

  kubectl = (args: string) =>
    this.machines.on(this.controlPlane, `kubectl --kubeconfig /etc/kubernetes/admin.conf ${args}`);

  /**
   * The rows of each of these Services, after adding one.
   * @param services as "RELEASE/CONTAINER", or one name for both
   */
  async rows(services: readonly string[], line?: string): Promise<Record<string, string[]>> {
    const steps = services.map((service) => {
      const [namespace = "", name = namespace] = service.split("/");
      return `${askForRows(namespace, name, line)}; printf =`;
    });
    const answers = (
      await this.machines.on(this.controlPlane, `set -e\n${steps.join("\n")}`)
    ).split("=");
    return Object.fromEntries(
      services.map((service, n) => [service, answers[n]!.split("\n").slice(1, -1)]),
    );
  }

  /** Runs a unit, such as the nightly backup. */
  start = (machine: string, unit = "croft-backup") =>
    this.machines.on(
      machine,
      `systemctl start ${unit} || { journalctl -n 30 -u ${unit}; exit 1; }`,
    );

  expectEmptyPreview = () => this.user.type("npx croft preview -- --expect-no-changes", unlock);
}

/** The same rows for each Service. */
export const each = (services: readonly string[], ...rows: readonly string[]) =>
  Object.fromEntries(services.map((service) => [service, rows]));
