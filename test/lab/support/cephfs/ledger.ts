import { expect } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { quote, shellFile } from "#provider/shell-file";
import { book } from "../data-site";
import type { LabSite } from "../site";

/** A MariaDB and two SQLite databases, which may run on any worker. */
export const ledgerRelease = {
  secrets: book.secrets,
  programs: {
    db: book.programs.db,
    sqlite: {
      image: applicationRecipes.python.image,
      command: ["python3", "/etc/server.py"],
      files: { "/etc/server.py": shellFile(__dirname, "sqlite-server.py") },
      ports: [8080],
      memory: "128Mi",
      volumes: { "/data": "1Gi" },
    },
  },
};

const exec = (name: string) => `exec deployment/${name} -c ${name} --`;

/** Arguments of kubectl, which a statement follows. */
const clients = {
  mariadb: `${exec("db")} sh -c 'MYSQL_PWD=$MARIADB_PASSWORD mariadb -h 127.0.0.1 -u guest -N -e "$0" book'`,
  sqlite: `${exec("sqlite")} python3 /etc/server.py delete`,
  wal: `${exec("sqlite")} python3 /etc/server.py wal`,
};

/**
 * Each update changes every 20th row, and so every page. All values have one width, since a change
 * of size empties the cache.
 */
const [ROWS, STRIDE, FIRST_VALUE] = [2000, 20, 1000];

/**
 * The release `ledger` on a site whose control plane is node1, and the values that its databases
 * have committed.
 */
export class Ledger {
  committed: readonly number[] = Array<number>(ROWS).fill(FIRST_VALUE);
  private updates = 0;

  constructor(private readonly site: () => LabSite) {}

  async create(): Promise<void> {
    const rows = this.committed.map((value, id) => `(${id},${value})`);
    await this.onAll("create table t (id integer primary key, value integer)");
    await this.onAll(`insert into t values ${rows.join(",")}`);
  }

  /** Changes other rows than the updates before it, so that it hides no loss. */
  async update(): Promise<void> {
    const n = ++this.updates;
    await this.onAll(`update t set value = ${FIRST_VALUE + n} where id % ${STRIDE} = ${n}`);
    this.committed = this.committed.map((old, id) => (id % STRIDE === n ? FIRST_VALUE + n : old));
  }

  async expectCommitted(): Promise<void> {
    await this.ready();
    for (const [name, client] of Object.entries(clients)) {
      const values = await this.kubectl(`${client} 'select value from t order by id'`);
      expect(values.trim().split("\n").map(Number), name).toEqual(this.committed);
    }
    expect(await this.kubectl(`${clients.mariadb} 'check table t'`)).toMatch(/\tstatus\tOK\n$/);
    for (const client of [clients.sqlite, clients.wal])
      expect(await this.kubectl(`${client} 'pragma integrity_check'`)).toBe("ok\n");
  }

  /** Runs the work while new pods can start only on this node. */
  async onlyOn(node: string, work: () => Promise<unknown>): Promise<void> {
    const others = `-l 'kubernetes.io/hostname!=${node}'`;
    await this.kubectl(`cordon ${others}`);
    await work();
    await this.ready();
    await this.kubectl(`uncordon ${others}`);
    expect(await this.nodes()).toBe(`${node} ${node}`);
  }

  /** The nodes of its pods, separated by spaces. */
  nodes(): Promise<string> {
    return this.kubectl("get pods -o jsonpath={..nodeName}");
  }

  moveTo(node: string): Promise<void> {
    return this.onlyOn(node, () => this.kubectl("delete pods --all"));
  }

  /**
   * A stopped process does not handle SIGTERM, so these get SIGKILL without being restarted on
   * their old node.
   */
  killAndMove(from: string, to: string): Promise<void> {
    return this.onlyOn(to, async () => {
      await this.site().on(
        from,
        `set -e; export CONTAINER_RUNTIME_ENDPOINT=unix:///run/containerd/containerd.sock
        for name in db sqlite; do
          id=$(crictl ps -q --label io.kubernetes.pod.namespace=ledger --name "^$name$")
          kill -STOP "$(crictl inspect -o go-template --template '{{.info.pid}}' "$id")"
        done`,
      );
      await this.kubectl("delete pods --all --grace-period=1");
    });
  }

  kubectl(args: string): Promise<string> {
    return this.site().on(
      "node1",
      `kubectl --kubeconfig /etc/kubernetes/admin.conf -n ledger ${args}`,
    );
  }

  private async ready(): Promise<void> {
    await this.kubectl("rollout status deployment --timeout=180s");
  }

  private async onAll(statement: string): Promise<void> {
    for (const client of Object.values(clients))
      await this.kubectl(`${client} ${quote(statement)}`);
  }
}
