/**
 * A release with PostgreSQL, MariaDB and SQLite, and writers that note each row that these
 * acknowledge.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { expect } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { ownBorg } from "./library";
import { eventually, type LabSite } from "./site";

const { postgres, mariadb, python } = applicationRecipes;

const idle = { entrypoint: ["sh", "-c"], command: ["trap exit TERM; sleep infinity & wait"] };

/** @param hosts of the three databases. The clients have no volume, and keep running. */
export const stores = (hosts: { pg: string; maria: string; sqlite: string }) => ({
  programs: {
    pg: {
      ...{ image: postgres.image, host: hosts.pg, ports: [5432], memory: "256Mi" },
      volumes: { "/var/lib/postgresql/data": "1Gi" },
      environment: { POSTGRES_PASSWORD: "word" },
    },
    maria: {
      ...{ image: mariadb.image, host: hosts.maria, ports: [3306], memory: "384Mi" },
      command: ["--innodb-log-file-size=8M", "--innodb-buffer-pool-size=32M"],
      volumes: { "/var/lib/mysql": "1Gi" },
      environment: {
        ...{ MARIADB_RANDOM_ROOT_PASSWORD: 1, MARIADB_DATABASE: "book" },
        ...{ MARIADB_USER: "guest", MARIADB_PASSWORD: "word" },
      },
    },
    sqlite: { image: python.image, host: hosts.sqlite, ...idle, volumes: { "/data": "1Gi" } },
    psql: { image: postgres.image, host: hosts.pg, ...idle, environment: { PGPASSWORD: "word" } },
    mysql: { image: mariadb.image, host: hosts.maria, ...idle },
  },
});

const psql = "psql -h pg -U postgres -Atq -v ON_ERROR_STOP=1";
const mysql = "mariadb -h maria -u guest -pword --skip-reconnect --unbuffered -N book";
const table = "CREATE TABLE IF NOT EXISTS entries (n int PRIMARY KEY); DELETE FROM entries;";
const summary = "SELECT count(*), max(n) FROM entries";

/** One connection for all rows, so a writer ends if that breaks. */
const inserting = (client: string, wait: string) =>
  `{ echo "${table}"; seq 1000000 | sed "s/.*/INSERT INTO entries VALUES (&); ${wait}; SELECT &;/"; } | ${client}`;

const inPython = (text: string) => `python3 -uc '${text}'`;

/** Nothing is synced, so the rows are in the page cache alone. */
function sqliteStore(file: string, pragmas: string): Store {
  const open = `import sqlite3, time
db = sqlite3.connect("/data/${file}", isolation_level=None)
db.executescript("${pragmas}; PRAGMA synchronous=OFF")`;
  return {
    container: "sqlite",
    write: inPython(`${open}
db.executescript("${table}")
for n in range(1, 1000000):
    db.execute("INSERT INTO entries VALUES (?)", [n]); print(n); time.sleep(0.01)`),
    read: inPython(`${open}
assert db.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
print(*db.execute("${summary}").fetchone())`),
  };
}

interface Store {
  readonly container: string;
  /** Prints the number of each row once it is acknowledged. */
  readonly write: string;
  /** Prints the number of rows, and the highest. */
  readonly read: string;
}

const all: Readonly<Record<string, Store>> = {
  PostgreSQL: {
    container: "psql",
    write: inserting(psql, "SELECT FROM pg_sleep(0.01)"),
    read: `${psql} -c "${summary}"`,
  },
  MariaDB: {
    container: "mysql",
    write: inserting(mysql, "DO SLEEP(0.01)"),
    read: `${mysql} -e "${summary}"`,
  },
  "SQLite with WAL": sqliteStore("wal.db", "PRAGMA journal_mode=WAL"),
  "SQLite with mmap": sqliteStore("mmap.db", "PRAGMA mmap_size=268435456"),
  // SQLite only reads through its mapping. Such a write changes no time of its file.
  "a mapped file": {
    container: "sqlite",
    write: inPython(`import mmap, time
file = open("/data/mapped", "w+b"); file.truncate(1 << 20); rows = mmap.mmap(file.fileno(), 0); file.close()
for n in range(1, 1000000):
    rows[n] = 1; print(n); time.sleep(0.01)`),
    read: inPython(
      `rows = open("/data/mapped", "rb").read(); print(rows.count(1), rows.rindex(1))`,
    ),
  },
};

interface Writer {
  readonly name: string;
  readonly process: ChildProcess;
  /** When each row's acknowledgement has arrived. */
  readonly times: number[];
}

export class Stores {
  constructor(
    private readonly site: LabSite,
    private readonly backupHost: string,
    private readonly croft: (...args: string[]) => Promise<string>,
  ) {}

  private exec(container: string, text: string): string[] {
    return ["-n", "stores", "exec", `deployment/${container}`, "--", "sh", "-c", text];
  }

  /** The IDs of its containers, which change if one is replaced or restarts. */
  containers(): Promise<string> {
    const query = "get pods -o jsonpath={..containerStatuses[*].containerID}";
    return this.site.on("workstation", `kubectl -n stores ${query}`);
  }

  private startWriters(): Writer[] {
    return Object.entries(all).map(([name, { container, write }]) => {
      const process = spawn("kubectl", this.exec(container, write), {
        env: this.site.environment,
        stdio: ["ignore", "pipe", "ignore"],
      });
      const times: number[] = [];
      createInterface(process.stdout).on("line", (line) => line && times.push(Date.now()));
      return { name, process, times };
    });
  }

  /**
   * Backs up under constant writes, restores that, and expects every row that was acknowledged
   * before the pause.
   */
  async expectAcknowledgedRows(): Promise<void> {
    const containers = await this.containers();
    const writers = this.startWriters();
    const expectProgress = async () => {
      const counts = writers.map(({ times }) => times.length + 50);
      const behind = () => writers.filter(({ times }, index) => times.length < counts[index]!);
      await expect.poll(() => behind().map(({ name }) => name), { timeout: 120_000 }).toEqual([]);
    };
    try {
      // Borg's cache of the first must not hide from the second what has changed.
      for (let backup = 0; backup < 2; backup++) {
        await expectProgress();
        expect(await this.croft("backup", "--release", "stores")).toMatch(
          /without a stop; it was paused for/,
        );
      }
      await expectProgress();
      expect(await this.containers()).toBe(containers);
    } finally {
      for (const { process } of writers) process.kill();
    }
    // The writers outlive their `kubectl`, and would slow the restore down.
    const selector = "app.kubernetes.io/name in (psql,mysql,sqlite)";
    await this.site.on("workstation", `kubectl -n stores delete pods -l '${selector}'`);
    const paused = await this.timeOfLastPause();
    await this.croft("restore", "--release", "stores", "--yes");
    for (const { name, times } of writers) {
      const acknowledged = times.filter((time) => time <= paused).length;
      const [count, highest] = await this.rowsOf(all[name]!);
      console.log(`${name}: ${acknowledged} rows acknowledged before the pause, ${count} restored`);
      expect(count, name).toBe(highest);
      expect(count, name).toBeGreaterThanOrEqual(acknowledged);
      expect(count, name).toBeLessThan(times.length);
    }
  }

  /** The name of an archive has a moment in its pause. */
  private async timeOfLastPause(): Promise<number> {
    const names = await this.site.on(this.backupHost, ownBorg("list --short"));
    return Date.parse(names.match(/(?<=^release@stores@)\S+Z$/gm)!.at(-1)!);
  }

  private async rowsOf({ container, read }: Store): Promise<number[]> {
    const ask = async () => {
      const { code, stdout } = await this.site.run("kubectl", this.exec(container, read));
      return code === 0 ? stdout.match(/\d+/g)!.map(Number) : undefined;
    };
    return eventually(`the rows in ${container}`, 120, ask);
  }
}
