import { applicationRecipes } from "../../lab/mirror/images/applications/recipes";
import type { LabSite } from "../../test/lab/support/site";
import { say } from "../figures";

export const commitCount = 300;
const rounds = 3;
const node = "node2";
const release = "bench0";
const plainFolder = "/srv/croft-bench";

/** Where each database keeps its files. */
const places = {
  shared: "1Gi",
  local: { size: "1Gi", local: true },
  disk: { path: plainFolder },
} as const;

/** Seconds of each round. */
export type Commits = Readonly<Record<keyof typeof places, readonly number[]>>;

const database = (volume: unknown) => ({
  image: applicationRecipes.mariadb.image,
  command: ["--innodb-log-file-size=8M"],
  host: node,
  ports: [3306],
  environment: {
    MARIADB_DATABASE: "bench",
    MARIADB_USER: "bench",
    MARIADB_PASSWORD: "$(secret:password)",
    MARIADB_RANDOM_ROOT_PASSWORD: "1",
  },
  volumes: { "/var/lib/mysql": volume },
  memory: "512Mi",
});

/** The server takes the time itself, so that kubectl's start does not count. */
const script = `kubectl -n ${release} exec -i "deployment/$0" -- sh -c \\
  'MYSQL_PWD=$MARIADB_PASSWORD mariadb -h 127.0.0.1 -u bench --skip-ssl -N bench' <<'SQL'
CREATE OR REPLACE TABLE numbers (n INT) ENGINE=InnoDB;
SET @since = SYSDATE(6);
${"INSERT INTO numbers VALUES (1);\n".repeat(commitCount)}
SELECT TIMESTAMPDIFF(MICROSECOND, @since, SYSDATE(6)) / 1e6;
SQL`;

/**
 * Single-row commits of three MariaDB servers on one node, in turns. They are removed afterwards,
 * with their data.
 */
export async function measureCommits(
  site: LabSite,
  declare: (releases: object) => void,
): Promise<Commits> {
  const programs = Object.fromEntries(
    Object.entries(places).map(([name, volume]) => [name, database(volume)]),
  );
  declare({ [release]: { secrets: { password: "generated" }, programs } });
  try {
    // The mirror gets only the images that the inventory names.
    await site.lab("hosts");
    await site.up();
    const commits: Record<keyof Commits, number[]> = { shared: [], local: [], disk: [] };
    for (let round = 0; round < rounds; round++)
      for (const [name, times] of Object.entries(commits)) {
        const { code, stdout, stderr } = await site.run("bash", ["-c", script, name]);
        if (code !== 0) throw new Error(`commits to ${name}: exit ${code}\n${stderr}`);
        times.push(Number(stdout));
        say(`${commitCount} commits, ${name}: ${stdout.trim()} s`);
      }
    return commits;
  } finally {
    declare({});
    await site.up();
    await site.on(node, `rm -rf ${plainFolder} /srv/croft-local/${release}`);
  }
}
