import { readFileSync, writeFileSync } from "node:fs";
import { expect } from "vitest";
import { parseDocument } from "yaml";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { labImage } from "./images";
import { addressIn, inventoryOf, kubernetes } from "./own-site";
import { type Finished, LabSite } from "./site";
import { statusOf } from "./status";

export type Inventory = ReturnType<typeof parseDocument>;

/** A web app whose lines are rows of MariaDB. */
export const book = {
  page: { name: "book", service: "app", port: 8080 },
  secrets: { database: "generated" },
  programs: {
    app: {
      image: applicationRecipes.guestbook.image,
      memory: "128Mi",
      environment: {
        DATABASE_HOST: "db",
        DATABASE_NAME: "book",
        DATABASE_USER: "guest",
        DATABASE_PASSWORD: "$(secret:database)",
      },
    },
    db: {
      image: applicationRecipes.mariadb.image,
      command: ["--innodb-log-file-size=8M", "--innodb-buffer-pool-size=32M"],
      ports: [3306],
      memory: "384Mi",
      volumes: { "/var/lib/mysql": "1Gi" },
      environment: {
        MARIADB_RANDOM_ROOT_PASSWORD: 1,
        MARIADB_DATABASE: "book",
        MARIADB_USER: "guest",
        MARIADB_PASSWORD: "$(secret:database)",
      },
    },
  },
};

/** A container that runs `start`, waits, and runs `onStop` at SIGTERM. */
export function shellRelease(start: string, onStop = ":") {
  return {
    image: labImage("flannel"),
    entrypoint: ["sh", "-c"],
    command: [`trap '${onStop}; exit' TERM; ${start}; sleep infinity & wait`],
    memory: "64Mi",
    volumes: { "/data": "1Gi" },
  };
}

function addBook(document: Inventory): void {
  document.set("web", document.createNode({ domain: "lab.internal", certificates: "own" }));
  const backups = { to: "gate:/srv/backups", folders: ["/etc/ssh"], releases: { book: {} } };
  document.set("backups", document.createNode(backups));
  document.setIn(["releases", "book"], document.createNode(book));
}

/**
 * A site with `web`, `backups` and the release `book`, for tests of what happens to an
 * application's data.
 */
export class DataSite {
  private readonly inventory: string;
  private readonly original: string;

  /** @param address where `book` is served */
  private constructor(
    readonly site: LabSite,
    private readonly address: string,
  ) {
    this.inventory = `stacks/${site.stack}.yaml`;
    this.original = readFileSync(this.inventory, "utf8");
  }

  /** Adds them to the lab's site, with these further changes. */
  static async raise(change?: (document: Inventory) => void): Promise<DataSite> {
    const data = new DataSite(await LabSite.open(), addressIn("lab", 10));
    data.edit((document) => {
      // `web` takes port 80.
      document.deleteIn(["releases", "visits", "expose"]);
      addBook(document);
      change?.(document);
    });
    await data.site.lab("hosts");
    await data.site.up();
    return data;
  }

  /**
   * Creates a site of the node `node1` and the host `gate`, which keeps the backups.
   * `LabSite.remove` removes it.
   */
  static async own(stack: string, change?: (document: Inventory) => void): Promise<DataSite> {
    const roles = { node1: ["control-plane", "worker"], gate: [] };
    const document = parseDocument(inventoryOf(stack, roles, { kubernetes }));
    addBook(document);
    change?.(document);
    LabSite.declare(stack, String(document));
    return new DataSite(await LabSite.raise(stack), addressIn(stack, 11));
  }

  /** Changes the inventory without applying it. @returns what takes the change back */
  edit(change: (document: Inventory) => void): () => void {
    const before = readFileSync(this.inventory, "utf8");
    const document = parseDocument(before);
    change(document);
    writeFileSync(this.inventory, document.toString());
    return () => writeFileSync(this.inventory, before);
  }

  /**
   * Returns to the lab's own inventory, and removes the data and backups of releases that only the
   * test had.
   */
  async close(...releases: readonly string[]): Promise<void> {
    writeFileSync(this.inventory, this.original);
    await this.site.up();
    const document = parseDocument(this.original);
    for (const name of releases.filter((release) => !document.hasIn(["releases", release]))) {
      await this.kubectl(`delete namespace ${name} --ignore-not-found --timeout=170s`);
      await this.site.on("node1", `rm -rf /srv/home/volumes/${name}`);
    }
    if (!document.has("backups")) await this.site.on("gate", "rm -rf /srv/backups");
  }

  kubectl(args: string): Promise<string> {
    return this.site.on("workstation", `kubectl ${args}`);
  }

  /** Runs a shell text in the only container of a release, once that is ready. */
  async inPod(release: string, text: string): Promise<string> {
    await this.kubectl(`-n ${release} rollout status deployment/${release} --timeout=170s`);
    return this.kubectl(
      `-n ${release} exec deployment/${release} -c ${release} -- sh -c '${text}'`,
    );
  }

  /** `npx croft ARGS`; `said` is all that it has printed. */
  async croft(...args: readonly string[]): Promise<Finished & { readonly said: string }> {
    const done = await this.site.run(
      "node",
      ["dist/program/croft.js", ...args, "--stack", this.site.stack],
      900,
    );
    return { ...done, said: done.stdout + done.stderr };
  }

  /** The same for a command that has to succeed. */
  async must(...args: readonly string[]): Promise<string> {
    const { code, said } = await this.croft(...args);
    expect(code, said).toBe(0);
    return said;
  }

  /** What the status says about a subject that matches, with its advice. */
  async attention(subject: RegExp): Promise<string[]> {
    const { attention } = await statusOf(this.site);
    return attention
      .filter((problem) => subject.test(problem.subject))
      .map(({ problem, advice }) => `${problem} | ${advice}`);
  }

  /**
   * The rows of `book`, after adding this one. It tries for a minute, since a Service learns of a
   * new pod with a delay.
   */
  async rows(line?: string): Promise<string[]> {
    const ask = (...more: string[]) =>
      this.site.run("curl", [
        ...["-skf", "--noproxy", "*", "--max-time", "60", ...more],
        ...["--resolve", `book.lab.internal:443:${this.address}`, "https://book.lab.internal/"],
      ]);
    const first = await ask("--retry", "30", "--retry-delay", "2", "--retry-all-errors");
    const { code, stdout } = line === undefined ? first : await ask("--data-binary", line);
    expect(code).toBe(0);
    return stdout.split("\n").slice(1, -1);
  }
}
