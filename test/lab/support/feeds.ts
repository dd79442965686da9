/**
 * Miniflux on PostgreSQL 17 with pgvector, on the site that `init` writes, for a test and a
 * benchmark.
 */
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { parse, stringify } from "yaml";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { quote } from "#provider/shell-file";
import { declareInitSite } from "./init-site";
import { LabSite } from "./site";

const { miniflux, postgres, newerPostgres, pgvector, newerPgvector } = applicationRecipes;

export const database = {
  image: pgvector.image,
  ports: [5432],
  memory: "1Gi",
  environment: { POSTGRES_USER: "miniflux", POSTGRES_PASSWORD: "$(secret:password)" },
  volumes: { "/var/lib/postgresql/data": "10Gi" },
};

export const feeds = {
  secrets: { password: "generated" },
  page: { name: "feeds", service: "app", port: 8080 },
  programs: {
    app: {
      image: miniflux.image,
      environment: {
        DATABASE_URL: "postgres://miniflux:$(secret:password)@db/miniflux?sslmode=disable",
        RUN_MIGRATIONS: "1",
        CREATE_ADMIN: "1",
        ADMIN_USERNAME: "admin",
        ADMIN_PASSWORD: "the-test's",
      },
    },
    db: database,
  },
};

/** A little over 1 GB. */
export const bulk = `create extension vector;
create table embeddings (id serial primary key, embedding vector(3));
insert into embeddings (embedding) select array[random(), random(), random()] from generate_series(1, 5000);
create index on embeddings using hnsw (embedding vector_l2_ops);
create table articles as select n as id, md5(n::text) as title, repeat(md5(n::text), 14) as body from generate_series(1, 1800000) n;
alter table articles add primary key (id);
create index on articles (title);`;

export class FeedsSite {
  private constructor(readonly lab: LabSite) {}

  /** With a lock file of its own, which `update` fills from the lab's mirror. */
  static async raise(stack: string): Promise<FeedsSite> {
    const images = [postgres, newerPostgres, newerPgvector].map(({ image }, n) => [
      `app${n}`,
      { image },
    ]);
    declareInitSite(stack, { edits: { releases: { feeds, ...Object.fromEntries(images) } } });
    const bare = await LabSite.bare(stack);
    const file = bare.environment["CROFT_OVERLAY"]!;
    const overlay = parse(readFileSync(file, "utf8")) as { artifacts: { lock: string } };
    copyFileSync(overlay.artifacts.lock, `${file}.lock.yaml`);
    const artifacts = { ...overlay.artifacts, lock: `${file}.lock.yaml` };
    writeFileSync(file, stringify({ ...overlay, artifacts }));
    declareInitSite(stack, { edits: { releases: { feeds } } });
    await bare.up();
    return new FeedsSite(
      bare.in(process.cwd(), {
        CROFT_TEST_UPSTREAM: JSON.stringify(artifacts),
        NODE_OPTIONS: `--require ${resolve("dist/test/lab/support/upstream-sites.js")}`,
      }),
    );
  }

  /** @param line for a shell @returns its output @throws Error if it has another exit code */
  async croft(line: string, expected = 0): Promise<string> {
    const { code, stdout } = await this.lab.run(
      "bash",
      ["-c", `node dist/program/croft.js ${line} 2>&1`],
      1800,
    );
    if (code !== expected) throw new Error(`${line}: exit ${code}\n${stdout.slice(-4000)}`);
    return stdout;
  }

  up = (expected = 0) => this.croft("up --yes -- --skip-preview", expected);

  sql = (text: string, container = "feeds/db") =>
    this.croft(`exec ${container} -- psql -XqAt -v ON_ERROR_STOP=1 -U miniflux <<<${quote(text)}`);

  /** Runs a shell text on the node with the data, where `k` is kubectl for the release. */
  onNode = (text: string) =>
    this.lab.on(
      "one",
      `k() { kubectl --kubeconfig /etc/kubernetes/admin.conf -n feeds "$@"; }; ${text}`,
    );

  /**
   * The longest time in which Miniflux did not reach its database, during some work and until it
   * does again.
   */
  async downtime(work: () => Promise<unknown>): Promise<number> {
    const watching = this
      .onNode(`rm -f /run/done; url=http://$(k get service app -o 'jsonpath={.spec.clusterIP}'):8080/healthcheck
while sleep 0.5; do curl -sf --noproxy '*' -m 1 -o /dev/null $url && date +%s.%N && [ -e /run/done ] && break; done`);
    await this.onNode("sleep 3");
    await work().finally(() => this.onNode("touch /run/done"));
    const times = (await watching).trim().split("\n").map(Number);
    return Math.max(...times.slice(1).map((time, n) => time - times[n]!));
  }
}
